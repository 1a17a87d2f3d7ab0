import { expect, test } from 'vitest'
import { imageCatalog } from './catalog.ts'
import { isBuildOutdated, type ImageBuild } from './newest-build.ts'
import { formatTemplateNotes } from './notes.ts'
import { detectTemplateOrigin } from './origin.ts'

const sum = { algorithm: 'sha256', value: 'a1'.repeat(32) } as const
const imageOf = (description: string, guest = 'vm') => {
  const origin = detectTemplateOrigin(description, guest)
  return origin && [origin.image, origin.build, origin.by]
}

test('Steward’s own notes take precedence', () => {
  const notes = {
    template: 'one',
    image: 'debian-12',
    name: 'Debian 12',
    build: '20261001-2600',
    source: 'https://cloud.debian.org/x.qcow2',
    sum,
    user: null,
    agent: null,
    created: '2026-10-02',
  }
  expect(detectTemplateOrigin(`For ubuntu 24.04\n${formatTemplateNotes(notes)}`, 'ubuntu-24.04')).toEqual({
    image: 'debian-12',
    name: 'Debian 12',
    build: '20261001-2600',
    source: 'https://cloud.debian.org/x.qcow2',
    sum,
    created: '2026-10-02',
    by: 'notes',
  })
})

test('a template that was made from a guest is recognized', () => {
  const notes = '- Image: web\n- Source: VM 101\n- Created: 2026-12-18'
  expect(detectTemplateOrigin(notes, 'base')).toMatchObject({ image: null, name: 'web', source: 'VM 101', by: 'guest' })
})

test('the address of an image in custom notes identifies it, with its build if it has one', () => {
  const noble = 'https://cloud-images.ubuntu.com'
  expect(imageOf(`Made from ${noble}/releases/noble/release-20260905/ubuntu-24.04-server-cloudimg-amd64.img.`)).toEqual(
    ['ubuntu-24.04', '20260905', 'address'],
  )
  expect(imageOf(`[image](${noble}/noble/current/noble-server-cloudimg-amd64.img)`)).toEqual([
    'ubuntu-24.04',
    null,
    'address',
  ])
  const trixie = 'https://cloud.debian.org/images/cloud/trixie'
  expect(imageOf(`${trixie}/20261026-2643/debian-13-generic-amd64-20261026-2643.qcow2`)?.[1]).toBe('20261026-2643')
  expect(detectTemplateOrigin(`https://example.org/own.qcow2 sha256:${sum.value}`, 'x')).toMatchObject({
    image: null,
    name: 'own.qcow2',
    sum,
  })
})

test('otherwise the name decides, and an unknown name has no result', () => {
  for (const { id, name } of imageCatalog) {
    // "arch" alone is also a word for the type of CPU.
    const short = id === 'arch' ? 'archlinux' : id.replaceAll('.', '')
    expect(imageOf('', `${short}-template`)?.[0], id).toBe(id)
    expect(imageOf(`Packer template: ${name}`)?.[0], name).toBe(id)
  }
  expect(imageOf('', 'tpl-debian13')).toEqual(['debian-13', null, 'words'])
  expect(imageOf('', 'bookworm-base')?.[0]).toBe('debian-12')
  for (const name of ['windows-11', 'debian-130', 'search', 'noblesse', 'template'])
    expect(imageOf('', name), name).toBeNull()
})

test('an image is only outdated if that is known', () => {
  const newest: ImageBuild = { url: '', build: '20261026-2643', sum: { algorithm: 'sha512', value: 'b2'.repeat(64) } }
  expect(isBuildOutdated({ build: '20261001-2600', sum: null }, newest)).toBe(true)
  expect(isBuildOutdated({ build: '20261026-2643', sum: null }, newest)).toBe(false)
  expect(isBuildOutdated({ build: null, sum: newest.sum }, newest)).toBe(false)
  expect(isBuildOutdated({ build: null, sum: null }, newest)).toBeNull()
  expect(isBuildOutdated({ build: null, sum }, newest)).toBeNull()
  // A build under a permanent name is only recognized by its checksum.
  const moving = { ...newest, build: null }
  expect(isBuildOutdated({ build: null, sum: { algorithm: 'sha512', value: 'c3'.repeat(64) } }, moving)).toBe(true)
  expect(isBuildOutdated({ build: '20261001', sum }, moving)).toBeNull()
})
