import { expect, test } from 'vitest'
import { inspectDiskImage } from './disk-image.ts'
import { examineFile } from './examine-file.ts'

const efiSystem = '28732ac11ff8d211ba4b00a0c93ec93b'
const biosBoot = '4861682149646f6e744e656564454649'
const linuxData = 'af3dc60f838472478e793d69d8477de4'
const cluster = 65_536

const bytes = (text: string) => Uint8Array.from(text, (letter) => letter.codePointAt(0) ?? 0)
const fromHex = (text: string) => Uint8Array.from(text.match(/../g) ?? [], (pair) => Number.parseInt(pair, 16))

/** The beginning of a disk with a GPT of these partitions. */
function gpt(kinds: readonly string[]) {
  const disk = new Uint8Array(cluster)
  disk.set([0x55, 0xaa], 510)
  disk[450] = 0xee
  for (const [at, kind] of kinds.entries()) disk.set(fromHex(kind), 1024 + 128 * at)
  return disk
}

/** A disk without a GPT: one partition, marked active, and boot code. */
function mbr() {
  const disk = new Uint8Array(cluster)
  disk.set([0x55, 0xaa], 510)
  disk.set([0xeb, 0x63], 0)
  disk.set([0x80, 0, 0, 0, 0x83], 446)
  return disk
}

const deflate = async (data: Uint8Array<ArrayBuffer>) =>
  new Uint8Array(
    await new Response(new Blob([data]).stream().pipeThrough(new CompressionStream('deflate-raw'))).arrayBuffer(),
  )

/** QEMU: docs/interop/qcow2.txt; the header, two tables and the first cluster. */
async function qcow2(first: Uint8Array<ArrayBuffer>, { packed = false, backing = 0n } = {}) {
  // The bytes after the cluster belong to other data.
  const file = new Uint8Array(4 * cluster).fill(0xa5, 3 * cluster)
  const view = new DataView(file.buffer)
  file.set(bytes('QFI\xfb'))
  view.setUint32(4, 3)
  view.setBigUint64(8, backing)
  view.setUint32(20, 16)
  view.setBigUint64(24, 32n * 1024n ** 3n)
  view.setBigUint64(40, BigInt(cluster))
  view.setBigUint64(cluster, BigInt(2 * cluster))
  const data = packed ? await deflate(first) : first
  const sectors = BigInt(Math.ceil(data.length / 512) - 1)
  view.setBigUint64(2 * cluster, BigInt(3 * cluster) | (packed ? (1n << 62n) | (sectors << 54n) : 0n))
  file.set(data, 3 * cluster)
  return file
}

const inspect = (file: Uint8Array) =>
  inspectDiskImage(async (from, length) => file.slice(from, from + length), file.length)

test.each([
  ['only by UEFI', gpt([linuxData, efiSystem]), 'uefi'],
  ['by both, as cloud images do', gpt([linuxData, ...Array<string>(12).fill('00'), biosBoot, efiSystem]), 'both'],
  ['by BIOS, with an old table', mbr(), 'bios'],
  ['not at all', gpt([linuxData]), null],
])('a disk that boots %s is seen, in whatever it is packed', async (_, disk, boots) => {
  expect(await inspect(disk)).toMatchObject({ format: 'raw', boots })
  expect(await inspect(await qcow2(disk))).toMatchObject({ format: 'qcow2', bytes: 32 * 1024 ** 3, boots })
  expect(await inspect(await qcow2(disk, { packed: true }))).toMatchObject({ format: 'qcow2', boots })
})

const examined = async (name: string, file: Uint8Array<ArrayBuffer>, content: 'import' | 'iso' = 'import') =>
  examineFile({ node: 'ash', storage: 'local', content, disk: true }, new File([file], name))

test.each([
  ['noble-server-cloudimg-amd64.img', 'noble-server-cloudimg-amd64.qcow2'],
  ['disk.raw', 'disk.qcow2'],
  ['DISK.QCOW2', 'DISK.qcow2'],
  ['my disk', 'my_disk.qcow2'],
])('a qcow2 image gets the ending that PVE wants, whatever it is called: %s', async (name, kept) => {
  expect(await examined(name, await qcow2(mbr()))).toMatchObject({ name: kept, problem: null })
})

test('before 8.4 a disk is let in as an ISO image', async () => {
  expect((await examined('disk.qcow2', await qcow2(mbr()), 'iso')).name).toBe('disk.img')
})

test.each([
  ['part', await qcow2(mbr(), { backing: 512n })],
  ['part', bytes('# Disk DescriptorFile\nversion=1\n')],
  ['packed', bytes('\xfd7zXZ\0')],
  ['foreign', bytes('vhdxfile')],
  ['foreign', bytes(`${'\0'.repeat(64)}\x7f\x10\xda\xbe`)],
])('what PVE would refuse after gigabytes is refused before: %s', async (problem, file) => {
  expect((await examined('disk.img', file)).problem).toBe(problem)
})
