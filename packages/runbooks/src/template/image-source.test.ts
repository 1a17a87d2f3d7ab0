import { expect, test } from 'vitest'
import type { ExternalClient } from '../external-client.ts'
import { findImageSource } from './image-source.ts'

const disk = (start: string) => {
  const outside: Pick<ExternalClient, 'find' | 'start'> = {
    find: async (url) => ({ url, via: [], bytes: 4096 }),
    start: async (_, bytes) => Uint8Array.from(start.padEnd(bytes, '\0'), (char) => char.codePointAt(0) ?? 0),
  }
  // Custom addresses only need these two functions.
  return outside as ExternalClient
}
const found = (url: string, start: string) => findImageSource({ image: 'url', mirror: 'vendor', url }, disk(start))

test('a disk is stored with the extension of its real format, whatever its address says', async () => {
  expect(await found('https://example.org/noble.img', 'QFI\xfb')).toMatchObject({ file: 'noble.qcow2' })
  expect(await found('https://example.org/noble.img', '')).toMatchObject({ file: 'noble.raw' })
  expect(await found('https://example.org/noble.raw', 'QFI\xfb')).toMatchObject({ file: 'noble.qcow2' })
  expect(await found('https://example.org/noble.qcow2', 'KDMV')).toMatchObject({ file: 'noble.vmdk' })
})

test('a file that is not a disk is reported before anything is created', async () => {
  const troubleOf = async (start: string) => {
    const source = await found('https://example.org/noble.qcow2', start)
    return 'trouble' in source ? source.trouble.key : null
  }
  expect(await troubleOf('PK\x03\x04')).toBe('template.url-packed')
  expect(await troubleOf('<html>')).toBe('template.url-text')
  expect(await troubleOf(`QFI\xfb${'\0'.repeat(11)}\x02`)).toBe('template.url-part')
})
