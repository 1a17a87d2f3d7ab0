import { expect, test } from 'vitest'
import { imageCatalog, findImage } from './catalog.ts'
import { cpuLevel } from './cpu.ts'
import { mirrorUrlOf, imageMirrors } from './mirrors.ts'
import { parseBuildIndex, findNewestBuild, storedImageName } from './newest-build.ts'
import { parseTemplateNotes, replaceTemplateNotes, formatTemplateNotes, type TemplateNotes } from './notes.ts'

const hash = 'a1'.repeat(32)
const noble = findImage('ubuntu-24.04')
const folder = 'https://cloud-images.ubuntu.com/releases/noble/'
const file = 'ubuntu-24.04-server-cloudimg-amd64.img'

/** Fakes a vendor's server that has only these pages. */
const vendor = (pages: Readonly<Record<string, string>>) => async (url: string) => {
  const page = pages[url]
  if (page === undefined) throw new Error(`404 ${url}`)
  return page
}

test('every entry uses TLS, has a unique name and can be stored by PVE', () => {
  expect(new Set(imageCatalog.map(({ id }) => id)).size).toBe(imageCatalog.length)
  for (const image of imageCatalog) {
    const addresses = [image.latest, image.builds?.url, image.builds?.index].filter((url) => typeof url === 'string')
    expect(addresses.length, image.id).toBeGreaterThan(0)
    for (const url of addresses) expect(url).toMatch(/^https:\/\//)
    expect(storedImageName(image, { build: null, sum: { algorithm: 'sha256', value: hash } })).toMatch(
      /^[\w.-]+\.qcow2$/,
    )
    if (image.builds) expect(image.builds.pattern.global, image.id).toBe(true)
  }
})

test('the newest build is used under its own name', async () => {
  if (!noble) throw new Error('no Ubuntu 24.04')
  const index = '<a href="release-20260905/">…</a> <a href="release-20261016/">…</a> <a href="release/">…</a>'
  const pinned = `${folder}release-20261016/`
  const ask = vendor({ [folder]: index, [`${pinned}SHA256SUMS`]: `${hash} *${file}` })
  const build = await findNewestBuild(noble, ask)
  expect(build).toEqual({ url: pinned + file, build: '20261016', sum: { algorithm: 'sha256', value: hash } })
  expect(storedImageName(noble, build)).toBe('ubuntu-24.04-20261016.qcow2')
})

test('the permanent URL is used if the vendor is in the middle of publishing, or lists nothing', async () => {
  if (!noble) throw new Error('no Ubuntu 24.04')
  const moving = { [`${folder}release/SHA256SUMS`]: `${hash} *${file}` }
  const expected = { url: `${folder}release/${file}`, build: null }
  await expect(findNewestBuild(noble, vendor(moving))).resolves.toMatchObject(expected)
  const half = vendor({ ...moving, [folder]: '<a href="release-20261217/">' })
  await expect(findNewestBuild(noble, half)).resolves.toMatchObject(expected)
  await expect(findNewestBuild(noble, vendor({}))).rejects.toThrow('404')
})

test('versions are compared as numbers, so 10 is newer than 9', () => {
  const builds = ['3.24.10-x86_64-cloudinit-r0', '3.24.9-x86_64-cloudinit-r1'].map(
    (version) => `href="alpine-${version}.qcow2"`,
  )
  const alpine = findImage('alpine-3.24')?.builds
  expect(alpine && parseBuildIndex(alpine, builds.join(' ')).at(-1)).toBe('3.24.10-x86_64-cloudinit-r0')
})

test('mirrors only offer files whose names do not change', () => {
  const url = `${folder}release-20261016/${file}`
  expect(mirrorUrlOf('nju', { url, build: '20261016' })).toBe(
    `https://mirror.nju.edu.cn/ubuntu-cloud-images/releases/noble/release-20261016/${file}`,
  )
  expect(mirrorUrlOf('nju', { url, build: null })).toBeNull()
  expect(mirrorUrlOf('tuna', { url, build: '20261016' })).toBeNull()
  // Each mirror rule belongs to a vendor in the catalogue.
  const urls = imageCatalog.flatMap(({ builds }) => builds?.url ?? [])
  for (const [from] of imageMirrors.flatMap(({ trees }) => trees))
    expect(urls.some((candidate) => candidate.startsWith(from))).toBe(true)
})

test('determines the level of a CPU', () => {
  const v2 = 'fpu sse2 ssse3 cx16 sse4_1 sse4_2 popcnt aes lahf_lm'
  expect(cpuLevel('fpu sse2 cx16')).toBe(1)
  expect(cpuLevel(v2)).toBe(2)
  expect(cpuLevel(`${v2} avx avx2`)).toBe(2)
  expect(cpuLevel(`${v2} avx avx2 bmi1 bmi2 f16c fma abm movbe xsave`)).toBe(3)
})

const notes: TemplateNotes = {
  template: 'debian-13',
  image: 'debian-13',
  name: 'Debian 13',
  build: '20261026-2643',
  source: 'https://cloud.debian.org/x.qcow2',
  sum: { algorithm: 'sha256', value: hash },
  user: 'debian',
  agent: false,
  created: '2026-12-17',
}

test('notes can be read back, whatever users write around them', () => {
  expect(parseTemplateNotes(formatTemplateNotes(notes))).toEqual(notes)
  expect(
    parseTemplateNotes(`# Ours\r\n\r\n${formatTemplateNotes(notes).replaceAll('\n', '\r\n')}\r\n- ask Mia first\n`),
  ).toEqual(notes)
  const own: TemplateNotes = {
    ...notes,
    image: null,
    name: 'appliance (old).qcow2',
    build: null,
    sum: null,
    agent: null,
    user: null,
  }
  expect(parseTemplateNotes(formatTemplateNotes(own))).toEqual(own)
  expect(parseTemplateNotes('- Image: something\n- Created: yesterday')).toBeNull()
  expect(parseTemplateNotes('')).toBeNull()
  expect(formatTemplateNotes({ ...notes, name: 'a\n- User: root' }).split('\n')).toHaveLength(8)
})

test('new notes replace old ones, and keep other text', () => {
  const before = `Ours\n\n${formatTemplateNotes(notes)}\n- ask Mia first`
  const after = replaceTemplateNotes(before, { ...notes, template: 'web', build: null, created: '2026-12-18' })
  expect(after).toMatch(/^Ours\n\n- ask Mia first\n\n- Template: web\n/)
  expect(parseTemplateNotes(after)).toMatchObject({ template: 'web', build: null, created: '2026-12-18' })
  expect(replaceTemplateNotes('', notes)).toBe(formatTemplateNotes(notes))
})

test('notes have no query of a URL, which may be a secret', () => {
  const text = formatTemplateNotes({ ...notes, source: `${notes.source}?token=hunter2` })
  expect(parseTemplateNotes(text)).toEqual(notes)
})
