import { expect, test } from 'vitest'
import { defaultAppUrl } from './known-apps.ts'
import { guessWebPageFromNotes, normalizeWebPageUrl, findWebPageInNotes, setWebPageInNotes } from './web-page.ts'

const link = 'https://cloud.home.arpa/a%20b'

test.each([
  'javascript:alert(1)',
  'ftp://nas/',
  'http:nas',
  'http:///nas',
  'https://ada:secret@nas/',
  'http://nas/a\nb',
  `http://nas/${'a'.repeat(500)}`,
])('%j is not a web page', (text) => expect(normalizeWebPageUrl(text)).toBeNull())

test('a link is normalized so that it cannot break out of its line in the notes', () => {
  expect(normalizeWebPageUrl('HTTP://NAS.local:80/照片?q=<b>')).toBe('http://nas.local/%E7%85%A7%E7%89%87?q=%3Cb%3E')
})

test.each(['', 'one line', '  <div>\r\n100% 备注 %0A $& </div>\r\n\r\nend', 'Web page: see below'])(
  'adding, changing and removing the link keeps the notes %j',
  (notes) => {
    const added = setWebPageInNotes(notes, 'http://old/')
    expect(added.startsWith(notes)).toBe(true)
    const changed = setWebPageInNotes(added, link)
    expect(changed).toBe(setWebPageInNotes(notes, link))
    expect(findWebPageInNotes(changed)).toBe(link)
    expect(setWebPageInNotes(changed, null)).toBe(notes)
  },
)

test('a link in the middle of the notes is changed in place', () => {
  const notes = 'above\r\nWeb page: <http://old/>\r\nbelow\n'
  expect(setWebPageInNotes(notes, link)).toBe(`above\r\nWeb page: <${link}>\r\nbelow\n`)
  expect(setWebPageInNotes(notes, null)).toBe('above\r\nbelow\n')
})

const ofScript = `<div align='center'>
  <a href='https://Helper-Scripts.com' target='_blank'>
    <img src='https://raw.githubusercontent.com/some/scripts/main/logo.png' alt='Logo'/></a>
  <a href='https://ko-fi.com/some'><img src='https://img.shields.io/badge/coffee-blue' /></a>
  <a href='https://github.com/some/scripts/issues'>Issues</a> <a href='https://some.github.io/'>Site</a>
</div>
See https://jellyfin.org/, https://docs.example.org/ and ![](http://nas.lan/picture)`

test('links to projects, donations and images are not proposed', () => {
  expect(guessWebPageFromNotes(ofScript, 'jellyfin')).toBeNull()
})

test.each([
  ['Open http://192.168.1.23:8096.', 'http://192.168.1.23:8096/'],
  ['[Films](https://films.example.org)', 'https://films.example.org/'],
  ['地址：http://[fd00::17]:8096/web，备用', 'http://[fd00::17]:8096/web'],
  ['Data on http://nas.lan, page at https://jellyfin.example.org/web', 'https://jellyfin.example.org/web'],
])('the link in %j is proposed', (notes, proposed) => {
  expect(guessWebPageFromNotes(`${ofScript}\n${notes}`, 'jellyfin')).toBe(proposed)
})

test('the name of a known application suggests its port', () => {
  expect(defaultAppUrl('Pi-hole2')).toBe('http://*/admin')
  expect(defaultAppUrl('lab-home-assistant.lan')).toBe('http://*:8123/')
  for (const name of ['nextcloud-db', 'duplex', 'constructor']) expect(defaultAppUrl(name)).toBeNull()
})
