import { randomUUID, X509Certificate } from 'node:crypto'
import { generate } from 'selfsigned'
import type { Certificate } from '../world/certificates.ts'
import type { Node } from '../world/node.ts'

/** Nodes with a new installation that has not joined. The cluster may still list the old one under the same name. */
const reinstalled = new WeakSet<Node>()

export const isReinstalled = (node: Node): boolean => reinstalled.has(node)

export const markNodeJoined = (node: Node): void => void reinstalled.delete(node)

/**
 * Installs a fresh PVE with the same name and address on a node that is off. It has neither the cluster's keys nor its
 * guests.
 */
export function reinstallNode(node: Node): void {
  reinstalled.add(node)
  node.former = undefined
  node.formerGhosts = []
  node.keys = `reinstalled ${node.name}`
  node.certificateSerial += 1
  node.maintenance = false
  node.services.set('corosync', 'dead')
}

const certificates = new WeakMap<Node, Promise<Certificate>>()

/**
 * The certificate of a reinstalled node. It is signed by the new installation's CA, which distinguishes it from a
 * renewed certificate.
 */
export function certificateOfReinstalled(node: Node): Promise<Certificate> {
  const made = certificates.get(node) ?? makeCertificate(node.name)
  certificates.set(node, made)
  return made
}

async function makeCertificate(name: string): Promise<Certificate> {
  const options = { keyType: 'ec', algorithm: 'sha256' } as const
  const authority = await generate(
    [
      { shortName: 'CN', value: 'Proxmox Virtual Environment' },
      { shortName: 'OU', value: randomUUID() },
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
