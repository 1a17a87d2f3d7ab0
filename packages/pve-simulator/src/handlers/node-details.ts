import { createHash } from 'node:crypto'
import { X509Certificate } from 'node:crypto'
import { authorityIdOf } from '../cluster/reinstall.ts'
import type { ApiCall, Handlers } from '../protocol/context.ts'
import { serverError } from '../protocol/errors.ts'
import { hash, seededHex } from '../sim/random.ts'
import type { Node } from '../world/node.ts'

type Row = Record<string, unknown>

/** QEMU machine versions, newest first. Only PVE's own revisions have a description. */
const machineVersions: readonly (readonly [version: string, changes?: string])[] = [
  ['10.0+pve1', 'Set host_mtu vNIC option even with default value for migration compat.'],
  ['10.0'],
  ['9.2+pve1', 'Disables S3/S4 power states by default.'],
  ...'9.2 9.1 9.0 8.2 8.1 8.0 7.2 7.1 7.0 6.2 6.1 6.0 5.2 5.1 5.0 4.2'.split(' ').map((version) => [version] as const),
  ['4.1+pve2', 'Increases the number of SCSI drives supported.'],
  ['4.1+pve1', 'Introduction of pveX versioning, no changes.'],
  ...'4.1 4.0.1 4.0 3.1 3.0 2.12 2.11 2.10 2.9 2.8 2.7 2.6 2.5 2.4'.split(' ').map((version) => [version] as const),
]

const certificateTime = (text: string): number => Math.floor(Date.parse(text) / 1000)

function certificates(call: ApiCall): Row[] {
  const pem = call.world.certificates.get(call.node.name)
  if (pem === undefined) return []
  const own = new X509Certificate(pem)
  const authority = `/CN=Proxmox Virtual Environment/OU=${authorityIdOf(call.world, call.node)}/O=PVE Cluster Manager CA`
  const names = (own.subjectAltName ?? '').split(', ').map((line) => line.replace(/^(?:DNS|IP Address):/, ''))
  const { acmeDomain } = call.node.description
  const rows = [
    {
      filename: 'pve-root-ca.pem',
      subject: authority,
      issuer: authority,
      san: [],
      'public-key-type': 'rsaEncryption',
      'public-key-bits': 4096,
      fingerprint: colons(createHash('sha256').update(authority).digest('hex')),
      notbefore: certificateTime(own.validFrom),
      notafter: certificateTime(own.validFrom) + 31536e4,
      pem,
    },
    {
      filename: 'pve-ssl.pem',
      subject: `/OU=PVE Cluster Node/O=Proxmox Virtual Environment/CN=${call.node.name}.home.arpa`,
      issuer: authority,
      san: names,
      'public-key-type': 'id-ecPublicKey',
      'public-key-bits': 256,
      fingerprint: own.fingerprint256,
      pem,
      notbefore: certificateTime(own.validFrom),
      notafter: certificateTime(own.validTo),
    },
  ]
  if (acmeDomain === undefined) return rows
  // The node's own certificate stays, unused.
  const acme = { filename: 'pveproxy-ssl.pem', subject: `/CN=${acmeDomain}`, issuer: "/C=US/O=Let's Encrypt/CN=R12" }
  const unused = {
    fingerprint: colons(seededHex(hash(pem), 64)),
    notafter: certificateTime(own.validFrom) + 730 * 86_400,
  }
  return [{ ...rows[0] }, { ...rows[1], ...unused }, { ...rows[1], ...acme, san: [acmeDomain] }]
}

function renewAcmeCertificate({ world, node, authid }: ApiCall): string {
  if (!Object.keys(node.config).some((key) => key.startsWith('acme')))
    throw serverError('ACME domain list in node configuration is missing!')
  return world.tasks.start({ node: node.name, type: 'acmerenew', id: '', authid }, async (worker) => {
    await worker.sleep(8)
    node.certificateSerial += 1
    world.onNodeChange(node)
  })
}

const colons = (text: string): string => text.toUpperCase().match(/../g)?.join(':') ?? ''

const digestOfNode = ({ config }: Node): string => createHash('sha1').update(JSON.stringify(config)).digest('hex')

function setConfig(call: ApiCall): null {
  const { node } = call
  if (!call.world.isWritable(node))
    throw serverError(`unable to open file '/etc/pve/nodes/${node.name}/config.tmp' - Permission denied`)
  const digest = call.text('digest')
  if (digest !== undefined && digest !== digestOfNode(node))
    throw serverError('detected modified configuration - file changed by other user? Try again.')
  const gone = new Set(call.list('delete'))
  const set = Object.entries(call.params).filter(([key]) => !['delete', 'digest', 'node'].includes(key))
  const all = { ...node.config, ...Object.fromEntries(set.map(([key, value]) => [key, String(value)])) }
  node.config = Object.fromEntries(Object.entries(all).filter(([key]) => !gone.has(key)))
  return null
}

export const nodeDetailHandlers: Handlers = {
  'GET /nodes/{node}/certificates/info': certificates,
  'PUT /nodes/{node}/certificates/acme/certificate': renewAcmeCertificate,
  'GET /nodes/{node}/hardware/pci': (call) => call.node.description.pci ?? [],
  'GET /nodes/{node}/hardware/usb': (call) => call.node.description.usb ?? [],
  'GET /nodes/{node}/config': ({ node }) => ({
    ...(node.description.wakeOnLan && { wakeonlan: node.description.wakeOnLan }),
    ...node.config,
    digest: digestOfNode(node),
  }),
  'PUT /nodes/{node}/config': setConfig,
  'GET /nodes/{node}/capabilities/qemu/cpu': () =>
    ['kvm64', 'qemu64', 'x86-64-v2', 'x86-64-v2-AES', 'x86-64-v3', 'x86-64-v4', 'host'].map((name) => ({
      name,
      custom: 0,
      vendor: 'default',
      ...(/^x86-64-v\d$/.test(name) ? { abstract: 1 } : {}),
    })),
  'GET /nodes/{node}/capabilities/qemu/machines': () =>
    machineVersions.flatMap(([version, changes]) =>
      (version === '4.0.1' ? ['q35'] : ['i440fx', 'q35']).map((type) => ({
        id: `pc-${type}-${version}`,
        type,
        version,
        ...(changes === undefined ? {} : { changes }),
      })),
    ),
}
