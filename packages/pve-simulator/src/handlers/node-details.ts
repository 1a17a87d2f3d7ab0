import { createHash } from 'node:crypto'
import { X509Certificate } from 'node:crypto'
import type { ApiCall, Handlers } from '../protocol/context.ts'
import { serverError } from '../protocol/errors.ts'
import { hash, seededHex } from '../sim/random.ts'
import type { DiskDescription, ZfsDescription } from '../world/description.ts'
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

const disk = (given: DiskDescription): Row => ({
  devpath: given.devpath,
  size: given.size,
  model: given.model ?? 'unknown',
  serial: given.serial ?? 'unknown',
  wwn: 'unknown',
  type: given.type ?? 'unknown',
  health: given.health ?? 'UNKNOWN',
  wearout: given.wearout ?? 'N/A',
  gpt: 1,
  vendor: 'unknown',
  rpm: given.type === 'hdd' ? 5400 : given.type === undefined ? -1 : 0,
  osdid: -1,
  'osdid-list': null,
  ...(given.serial === undefined || given.serial === 'unknown'
    ? {}
    : { by_id_link: `/dev/disk/by-id/${given.serial}` }),
  ...(given.used === undefined ? {} : { used: given.used }),
  ...(given.used === 'mounted' ? { mounted: 1 } : {}),
})

function smart(call: ApiCall): Row {
  const found = call.node.description.disks?.find((candidate) => candidate.devpath === call.text('disk'))
  // Paravirtual disks have no SMART data.
  if (!found || found.type === 'unknown') throw serverError('not a valid block device')
  const worn = typeof found.wearout === 'number' ? 100 - found.wearout : 0
  return found.type === 'nvme'
    ? {
        health: found.health ?? 'UNKNOWN',
        type: 'text',
        text: `SMART/Health Information\nTemperature:                        41 Celsius\nPercentage Used:                    ${worn}%\n`,
        wearout: found.wearout ?? 'N/A',
      }
    : {
        health: found.health ?? 'UNKNOWN',
        type: 'ata',
        attributes: [
          ...wearoutAttribute(found),
          {
            id: '  5',
            name: 'Reallocated_Sector_Ct',
            value: 100,
            worst: 100,
            threshold: 10,
            raw: '0',
            fail: '-',
            flags: 'PO--CK',
            normalized: 100,
          },
          {
            id: '194',
            name: 'Temperature_Celsius',
            value: 66,
            worst: 48,
            threshold: 0,
            raw: '34 (Min/Max 19/52)',
            fail: '-',
            flags: '-O---K',
            normalized: 66,
          },
        ],
      }
}

const wearoutAttribute = ({ wearoutAttribute: id, wearout: value }: DiskDescription): Row[] =>
  id === undefined
    ? []
    : [{ id: String(id), name: 'Media_Wearout_Indicator', value, normalized: value, raw: '0', fail: '-' }]

function zfs(call: ApiCall): Row[] {
  const pools = call.node.description.zfs
  if (!pools) throw serverError('zfsutils-linux not installed')
  return pools.map((pool) => ({
    name: pool.name,
    size: pool.size,
    alloc: pool.alloc,
    free: pool.size - pool.alloc,
    frag: pool.frag ?? 7,
    dedup: 1,
    health: pool.health ?? 'ONLINE',
  }))
}

function zfsPool(call: ApiCall): Row {
  const pool = call.node.description.zfs?.find((other) => other.name === call.text('name'))
  if (!pool) throw serverError(`cannot open '${call.needed('name')}': no such pool`)
  return {
    name: pool.name,
    state: pool.health ?? 'ONLINE',
    errors: pool.errors ?? 'No known data errors',
    scan: 'scrub repaired 0B in 02:11:09 with 0 errors',
    ...(pool.status === undefined ? {} : { status: pool.status }),
    ...(pool.action === undefined ? {} : { action: pool.action }),
    children: [
      {
        name: pool.name,
        state: pool.health ?? 'ONLINE',
        read: 0,
        write: 0,
        cksum: 0,
        msg: '',
        leaf: 0,
        children: children(pool),
      },
    ],
  }
}

const usualDisks: NonNullable<ZfsDescription['children']> = [
  { name: 'sda', state: 'ONLINE' },
  { name: 'sdb', state: 'ONLINE' },
]

const children = (pool: ZfsDescription): Row[] =>
  (pool.children ?? usualDisks).map((child) => ({ read: 0, write: 0, cksum: 0, msg: '', ...child, leaf: 1 }))

const thin = (call: ApiCall): Row[] =>
  call.node.space.thinPools.map((pool) => ({
    lv: pool.lv,
    vg: pool.vg,
    lv_size: pool.size,
    lv_state: pool.fault === 'damaged' ? '-' : 'a',
    used: pool.fault ? 0 : pool.used,
    metadata_size: pool.metadataSize,
    metadata_used: pool.fault ? 0 : pool.metadataUsed,
  }))

const volumeGroups = ({ node: { space } }: ApiCall): Row => ({
  leaf: 0,
  children: [...space.groupFree].map(([name, free]) => {
    const pools = space.thinPools.filter(({ vg }) => vg === name)
    const size = pools.reduce((sum, pool) => sum + pool.size + 2 * pool.metadataSize, free)
    return { name, size, free, leaf: 0, lvcount: pools.length, children: [{ name: '/dev/sda3', size, free, leaf: 1 }] }
  }),
})

const certificateTime = (text: string): number => Math.floor(Date.parse(text) / 1000)

function certificates(call: ApiCall): Row[] {
  const pem = call.world.certificates.get(call.node.name)
  if (pem === undefined) return []
  const own = new X509Certificate(pem)
  const authority = `/CN=Proxmox Virtual Environment/OU=${seededHex(hash(call.world.cluster?.name ?? call.node.name), 8)}/O=PVE Cluster Manager CA`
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
  'GET /nodes/{node}/disks/list': (call) =>
    (call.node.description.disks ?? []).map((candidate) =>
      disk(call.flag('skipsmart') ? { ...candidate, health: 'UNKNOWN', wearout: 'N/A' } : candidate),
    ),
  'GET /nodes/{node}/disks/smart': smart,
  'GET /nodes/{node}/disks/zfs': zfs,
  'GET /nodes/{node}/disks/zfs/{name}': zfsPool,
  'GET /nodes/{node}/disks/lvm': volumeGroups,
  'GET /nodes/{node}/disks/lvmthin': thin,
  'GET /nodes/{node}/certificates/info': certificates,
  'PUT /nodes/{node}/certificates/acme/certificate': renewAcmeCertificate,
  'GET /nodes/{node}/hardware/pci': (call) => call.node.description.pci ?? [],
  'GET /nodes/{node}/hardware/usb': (call) => call.node.description.usb ?? [],
  'GET /nodes/{node}/config': ({ node }) => ({ ...node.config, digest: digestOfNode(node) }),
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
