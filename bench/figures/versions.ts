import { mkdtempSync, rmSync, statSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { versionKinds } from '@steward/contracts'
import { openDatabase } from '../../apps/bff/src/data/store/database.ts'
import { versionStore } from '../../apps/bff/src/data/store/tables/versions.ts'
import { changesBetween } from '../../apps/bff/src/history/versions/settings.ts'
import { resultWithMaximum, median, type Benchmark } from '../result.ts'

const guests = 5000
const changes = 10
const begin = 1_790_000_000
const yearSec = 365 * 86_400

/** Measures the version store after a year in which each of 5,000 guests was changed ten times. */
export const versionStoreBenchmark: Benchmark = {
  figures: ['versions.size-mib', 'versions.guest-ms', 'versions.list-ms'],
  async run() {
    const folder = mkdtempSync(join(tmpdir(), 'steward-bench-'))
    try {
      await fill(folder)
      const size = statSync(join(folder, 'steward.db')).size / 1024 ** 2
      return [resultWithMaximum('versions.size-mib', size, 200, 'MiB'), ...(await readingTimes(folder))]
    } finally {
      rmSync(folder, { recursive: true, force: true })
    }
  },
}

/** Times reading the versions of one guest, and the latest changes of all guests. */
async function readingTimes(folder: string) {
  const database = await openDatabase(folder)
  const store = versionStore(database)
  const number: number[] = []
  const all: number[] = []
  for (let round = 0; round < 9; round += 1) {
    const start = performance.now()
    const kept = await store.find({ cluster: 'large', kind: 'guest', subject: String(100 + round * 500) })
    if (!kept || (await store.versions(kept.id)).length !== changes) throw new Error('versions are missing')
    const between = performance.now()
    await store.latest(
      'large',
      versionKinds.map((kind) => ({ kind })),
      { before: undefined, limit: 200 },
    )
    number.push(between - start)
    all.push(performance.now() - between)
  }
  await database.destroy()
  return [
    resultWithMaximum('versions.guest-ms', median(number), null, 'ms'),
    resultWithMaximum('versions.list-ms', median(all), null, 'ms'),
  ]
}

async function fill(folder: string) {
  const database = await openDatabase(folder)
  const store = versionStore(database)
  for (let vmid = 100; vmid < 100 + guests; vmid += 1) {
    let now = configOf(vmid)
    const id = await store.begin({ cluster: 'large', kind: 'guest', subject: String(vmid) }, now, begin)
    for (let change = 1; change <= changes; change += 1) {
      const at = begin + Math.floor((yearSec * change) / changes)
      const next = { ...now, ...changeOf(vmid, change) }
      const by = { user: 'mia@pve', at, run: null }
      await store.add(id, next, { at, after: at - 900, by, changes: changesBetween(now, next) })
      now = next
    }
  }
  await database.destroy()
}

const macOf = (vmid: number) =>
  `BC:24:11:${vmid.toString(16).padStart(6, '0').match(/../g)?.join(':') ?? ''}`.toUpperCase()

/** A typical VM configuration, with cloud-init and a few lines of notes. */
const configOf = (vmid: number): Record<string, string> => ({
  agent: '1',
  boot: 'order=scsi0;ide2',
  cores: '4',
  cpu: 'x86-64-v2-AES',
  description: '- Service: accounts of the second floor\n- Owner: Lena\n- Restart on Sundays only\n'.repeat(3),
  ide2: `local-lvm:vm-${vmid}-cloudinit,media=cdrom,size=4M`,
  ipconfig0: 'ip=10.20.30.40/24,gw=10.20.30.1',
  memory: '4096',
  meta: 'creation-qemu=10.0.2,ctime=1760000000',
  name: `service-${vmid}`,
  net0: `virtio=${macOf(vmid)},bridge=vmbr0,firewall=1,tag=30`,
  numa: '0',
  onboot: '1',
  ostype: 'l26',
  scsi0: `local-lvm:vm-${vmid}-disk-0,discard=on,iothread=1,size=32G,ssd=1`,
  scsihw: 'virtio-scsi-single',
  smbios1: `uuid=3b6b5cf2-6a3d-4f0e-9d57-${vmid.toString(16).padStart(12, '0')}`,
  tags: 'accounts;second-floor',
})

/** Changes memory, notes, the network card and the disk in turn. */
function changeOf(vmid: number, change: number): Record<string, string> {
  const { description = '' } = configOf(vmid)
  const turns = [
    { memory: String(2048 + change * 512), cores: String(change) },
    { description: `${description}- Changed ${change} times\n` },
    { net0: `virtio=${macOf(vmid)},bridge=vmbr${change},firewall=1,tag=30` },
    { scsi0: `local-lvm:vm-${vmid}-disk-0,discard=on,iothread=1,size=${32 + change}G,ssd=1` },
  ]
  return turns[change % turns.length] ?? {}
}
