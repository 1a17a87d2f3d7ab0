import { X509Certificate } from 'node:crypto'
import { generate } from 'selfsigned'
import { hash, seededHex } from '../sim/random.ts'
import { aptSourceFilesOf } from '../world/apt-sources.ts'
import type { Certificate } from '../world/certificates.ts'
import { installDefaultNetwork } from '../world/network-cards.ts'
import type { Node } from '../world/node.ts'
import type { World } from '../world/world.ts'
import { detachStorage, eraseBootDisk, isDefaultStorage } from './boot-disk.ts'
import { beginStandalone, isReinstalled } from './standalone.ts'

/** Whether the node still has the CA that its new installation has created. */
export const hasOwnAuthority = (world: World, node: Node): boolean =>
  isReinstalled(node) || (node.installations > 0 && !world.cluster)

export const authorityIdOf = (world: World, node: Node): string =>
  seededHex(
    hash(hasOwnAuthority(world, node) ? `${node.name} ${node.installations}` : (world.cluster?.name ?? node.name)),
    8,
  )

/**
 * Installs a fresh PVE with the same name and address on a node that is off. It has neither the cluster's keys nor its
 * guests.
 */
export function reinstallNode(world: World, node: Node, { renamesCards = false } = {}): void {
  eraseBootDisk(world, node)
  installDefaultNetwork(node, renamesCards)
  node.installations += 1
  node.former = undefined
  node.formerGhosts = []
  node.keys = `reinstalled ${node.name} ${node.installations}`
  node.certificateSerial += 1
  node.maintenance = false
  node.guestUpdates = false
  node.guestInspection = false
  node.guestTests = false
  node.guestApplications = false
  node.vzdumpDefaults = {}
  node.hanging.clear()
  node.services.set('corosync', 'dead')
  delete node.hostsFile
  node.sources.clear()
  for (const [path, text] of aptSourceFilesOf({ enterprise: true }, world.pve)) node.sources.set(path, text)
  if (world.cluster) beginStandalone(world, node)
  else eraseConfiguration(world, node)
  world.touch()
}

/** A single node had the only copy of /etc/pve. */
function eraseConfiguration(world: World, node: Node): void {
  const { access, tasks } = world
  for (const storage of world.storages.values()) {
    if (!isDefaultStorage(storage)) detachStorage(world, storage)
    else if (storage.id === 'local') storage.content = 'iso,vztmpl,backup,import'
  }
  const password = access.users.get('root@pam')?.password ?? ''
  for (const list of [world.guests, world.services, world.firewalls, world.webhooks, world.matchers]) list.clear()
  for (const list of [access.users, access.groups, access.pools, access.realms, tasks.byNode, tasks.byUpid])
    list.clear()
  for (const [id, { special }] of access.roles) if (!special) access.roles.delete(id)
  access.acl = []
  access.directories = []
  access.addUser({ userid: 'root@pam', password })
  world.jobs = []
  world.options = {}
  world.mappings = { usb: [], pci: [] }
  world.vnets = []
  world.log.length = 0
  node.vnets = []
  node.config = {}
  node.heardTasks.clear()
}

const certificates = new Map<string, Promise<Certificate>>()

/**
 * The certificate of a reinstalled node. It is signed by the new installation's CA, which distinguishes it from a
 * renewed certificate.
 */
export function certificateOfReinstalled(world: World, node: Node): Promise<Certificate> {
  const authority = authorityIdOf(world, node)
  const key = `${authority} ${node.certificateSerial}`
  const made = certificates.get(key) ?? makeCertificate(node.name, authority)
  certificates.set(key, made)
  return made
}

async function makeCertificate(name: string, authorityId: string): Promise<Certificate> {
  const options = { keyType: 'ec', algorithm: 'sha256' } as const
  const authority = await generate(
    [
      { shortName: 'CN', value: 'Proxmox Virtual Environment' },
      { shortName: 'OU', value: authorityId },
      { shortName: 'O', value: 'PVE Cluster Manager CA' },
    ],
    options,
  )
  const own = await generate([{ shortName: 'CN', value: `${name}.home.arpa` }], {
    ...options,
    ca: { key: authority.private, cert: authority.cert },
  })
  return { key: own.private, cert: own.cert, fingerprint: new X509Certificate(own.cert).fingerprint256 }
}
