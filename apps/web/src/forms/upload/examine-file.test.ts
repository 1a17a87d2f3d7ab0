import { expect, test } from 'vitest'
import { examineFile } from './examine-file.ts'

const place = { node: 'ash', storage: 'local', content: 'import' } as const
const examine = (name: string, start: string | number[]) =>
  examineFile(place, new File([typeof start === 'string' ? start : new Uint8Array(start)], name))

test('a packed file is unpacked by what it is, not by what it is called', async () => {
  const zip = [0x50, 0x4b, 3, 4, 0, 0]
  expect(await examine('cloud image.qcow2', zip)).toMatchObject({
    problem: 'packed',
    unpack: "unzip 'cloud image.qcow2'",
  })
  const gzip = [0x1f, 0x8b, 8, 0]
  expect(await examine('disk.img.gz', gzip)).toMatchObject({ unpack: "gunzip -k 'disk.img.gz'" })
  // gunzip refuses a file extension that it does not know.
  expect(await examine('disk.qcow2', gzip)).toMatchObject({ unpack: "gunzip -c 'disk.qcow2' > disk.img" })
})

test('an OVF descriptor is distinguished from other text files', async () => {
  const xml = '<?xml version="1.0"?><Envelope>'
  expect((await examine('tiny.ovf', xml)).problem).toBe('ovf')
  expect((await examine('tiny.qcow2', xml)).problem).toBe('text')
})
