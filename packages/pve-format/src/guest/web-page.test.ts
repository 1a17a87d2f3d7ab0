import { expect, test } from 'vitest'
import { usualWebPage } from './known-apps.ts'
import { likelyWebPage, toWebPage, webPageIn, withWebPage } from './web-page.ts'

const link = 'https://cloud.home.arpa/a%20b'

test.each([
  'javascript:alert(1)',
  'ftp://nas/',
  'http:nas',
  'http:///nas',
  'https://ada:secret@nas/',
  'http://nas/a\nb',
  `http://nas/${'a'.repeat(500)}`,
])('%j is not a web page', (text) => expect(toWebPage(text)).toBeNull())

test('a link is normalized so that it cannot break out of its line in the notes', () => {
  expect(toWebPage('HTTP://NAS.local:80/照片?q=<b>')).toBe('http://nas.local/%E7%85%A7%E7%89%87?q=%3Cb%3E')
})

test.each(['', 'one line', '  <div>\r\n100% 备注 %0A $& </div>\r\n\r\nend', 'Web page: see below'])(
  'adding, changing and removing the link keeps the notes %j',
  (notes) => {
    const added = withWebPage(notes, 'http://old/')
    expect(added.startsWith(notes)).toBe(true)
    const changed = withWebPage(added, link)
    expect(changed).toBe(withWebPage(notes, link))
    expect(webPageIn(changed)).toBe(link)
    expect(withWebPage(changed, null)).toBe(notes)
  },
)

test('a link in the middle of the notes is changed in place', () => {
  const notes = 'above\r\nWeb page: <http://old/>\r\nbelow\n'
  expect(withWebPage(notes, link)).toBe(`above\r\nWeb page: <${link}>\r\nbelow\n`)
  expect(withWebPage(notes, null)).toBe('above\r\nbelow\n')
})

const ofScript = `<div align='center'>
  <a href='https://Helper-Scripts.com' target='_blank'>
    <img src='https://raw.githubusercontent.com/some/scripts/main/logo.png' alt='Logo'/></a>
  <a href='https://ko-fi.com/some'><img src='https://img.shields.io/badge/coffee-blue' /></a>
  <a href='https://github.com/some/scripts/issues'>Issues</a> <a href='https://some.github.io/'>Site</a>
</div>
See https://jellyfin.org/, https://docs.example.org/ and ![](http://nas.lan/picture)`

test('links to projects, donations and images are not proposed', () => {
  expect(likelyWebPage(ofScript, 'jellyfin')).toBeNull()
})

test.each([
  ['Open http://192.168.1.23:8096.', 'http://192.168.1.23:8096/'],
  ['[Films](https://films.example.org)', 'https://films.example.org/'],
  ['地址：http://[fd00::17]:8096/web，备用', 'http://[fd00::17]:8096/web'],
  ['Data on http://nas.lan, page at https://jellyfin.example.org/web', 'https://jellyfin.example.org/web'],
])('the link in %j is proposed', (notes, proposed) => {
  expect(likelyWebPage(`${ofScript}\n${notes}`, 'jellyfin')).toBe(proposed)
})

test('the name of a known application suggests its port', () => {
  expect(usualWebPage('Pi-hole2')).toBe('http://*/admin')
  expect(usualWebPage('lab-home-assistant.lan')).toBe('http://*:8123/')
  for (const name of ['nextcloud-db', 'duplex', 'constructor']) expect(usualWebPage(name)).toBeNull()
})
