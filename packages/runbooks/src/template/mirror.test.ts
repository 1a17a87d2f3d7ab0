import { expect, test } from 'vitest'
import { ExternalError } from '../external-client.ts'
import type { FormContext } from '../form/field-types.ts'
import { fieldOf } from '../form/fields.ts'
import { readerFor } from '../testing/situation.ts'
import { findImageSource } from './image-source.ts'
import { mirrorShape } from './mirror-fields.ts'

const field = fieldOf(mirrorShape.mirror)
const about = (image: string, mirror: string | null = null): FormContext => ({
  typed: { image },
  guests: [],
  nodes: [],
  storages: [],
  guest: null,
  config: null,
  inside: null,
  locale: 'zh-CN',
  remembered: { keys: [], mirror, mirrorUrl: null },
})

test.each([
  ['debian-13', 'vendor nju ustc other'],
  ['arch', 'vendor nju ustc tuna other'],
  ['flatcar', 'vendor'],
])('%s is offered from: %s', (image, offered) => {
  expect(
    mirrorShape.mirror
      .unwrap()
      .options.filter((id) => field?.offers?.(id, about(image)))
      .join(' '),
  ).toBe(offered)
})

test.each([
  [null, 'nju'],
  ['vendor', 'vendor'],
  ['ustc', 'ustc'],
  ['tuna', 'nju'],
  ['other', 'other'],
])('in Chinese, after the choice %s, Debian is suggested from %s', (last, suggested) => {
  expect(field?.suggest?.(about('debian-13', last))).toBe(suggested)
})

const vendor = 'https://cloud.debian.org/images/cloud/trixie/'
const campus = 'https://campus.example/debian-cdimage/cloud/trixie/'
const name = 'debian-13-generic-amd64-20261026-1.qcow2'
const at = (directory: string) => `${directory}20261026-1/${name}`

test.each([
  ['its root', 'https://campus.example', [vendor, campus], { url: at(campus), mirrorLacks: false }],
  ['its directory', 'https://campus.example/debian-cdimage/cloud/', [vendor, campus], { url: at(campus) }],
  ['one without the build', 'https://campus.example', [vendor], { url: at(vendor), mirrorLacks: true }],
  ['the only reachable source', 'https://campus.example', [campus], { url: at(campus), isSumFromMirror: true }],
  ['a mistyped host', 'https://campos.example', [vendor], { trouble: { key: 'outside.unreachable' } }],
])('another mirror is given as %s', async (_, mirrorUrl, served, expected) => {
  const serve = <Reply>(url: string, reply: Reply) => {
    if (served.some((directory) => url.startsWith(directory))) return reply
    throw new ExternalError(url.includes('campus') ? 'refused' : 'unreachable', url, '')
  }
  const { outside } = readerFor({
    'outside.text': (url) => serve(url, url.endsWith('/') ? 'href="20261026-1/"' : `${'a'.repeat(128)}  ${name}`),
    'outside.find': (url) => serve(url, { url, bytes: 1, via: [] }),
  })
  expect(await findImageSource({ image: 'debian-13', mirror: 'other', mirrorUrl }, outside)).toMatchObject(expected)
})
