import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { brotliDecompressSync, gunzipSync } from 'node:zlib'
import Fastify from 'fastify'
import { expect, test } from 'vitest'
import { stripBasePath } from './base-path.ts'
import { installSecurityHeaders } from './headers.ts'
import { installStaticWeb } from './static-web.ts'
import { openWebFiles, packWebFiles } from './web-files.ts'

/** Packs a small web app from these files. */
async function webOf(texts: Readonly<Record<string, string>>) {
  const folder = mkdtempSync(join(tmpdir(), 'steward-web-'))
  mkdirSync(join(folder, 'assets'))
  for (const [name, text] of Object.entries(texts)) writeFileSync(join(folder, name), text)
  await packWebFiles(folder, join(folder, 'web.db'))
  return openWebFiles(join(folder, 'web.db'))
}

test('addresses of pages return the start page, also if a name contains a dot; missing files and calls do not', async () => {
  const files = await webOf({ 'index.html': 'the page' })
  const app = Fastify()
  installStaticWeb(app, { files, path: '', framedBy: () => Promise.resolve([]) })
  const get = async (url: string) => (await app.inject({ method: 'GET', url })).statusCode
  for (const page of ['/', '/sign-in', '/c/home/storage/alder/backup.nas', '/c/home/guests?q=a.b'])
    expect(await get(page), page).toBe(200)
  for (const none of ['/assets/gone.js', '/gone.png', '/api/gone']) expect(await get(none), none).toBe(404)
  await app.close()
})

test('an embedded board can be framed by the sites that an administrator allowed, and other pages by none', async () => {
  const files = await webOf({ 'index.html': 'index.html', 'board.html': 'board.html' })
  const app = Fastify()
  await installSecurityHeaders(app, false)
  const known = 'a'.repeat(24)
  const site = 'https://home.example:8123'
  installStaticWeb(app, { files, path: '', framedBy: async (embed) => (embed === known ? [site] : []) })
  const get = async (url: string) => {
    const { headers, body } = await app.inject({ method: 'GET', url })
    const [ancestors] = /frame-ancestors [^;]*/.exec(String(headers['content-security-policy'])) ?? []
    return { body, ancestors, old: headers['x-frame-options'] }
  }
  expect(await get(`/embed/${known}`)).toEqual({
    body: 'board.html',
    ancestors: `frame-ancestors ${site}`,
    old: undefined,
  })
  for (const page of [`/embed/${'b'.repeat(24)}`, '/board', '/', `/embed/${known}/x`, `/c/embed/${known}`])
    expect(await get(page), page).toMatchObject({ ancestors: "frame-ancestors 'none'", old: 'SAMEORIGIN' })
  await app.close()
})

test('pages below a path load their files from there', async () => {
  const built = '<script src="/theme.js"></script><link rel="icon" href="/favicon.svg">'
  const files = await webOf({ 'index.html': built, 'board.html': built, 'theme.js': 'dark' })
  const app = Fastify({ rewriteUrl: stripBasePath('/steward') })
  installStaticWeb(app, { files, path: '/steward', framedBy: () => Promise.resolve([]) })
  const get = async (url: string) => (await app.inject({ method: 'GET', url })).body
  const page = '<script src="/steward/theme.js"></script><link rel="icon" href="/steward/favicon.svg">'
  for (const url of ['/steward', '/steward/', '/', '/steward/c/home/guests', '/steward/board'])
    expect(await get(url), url).toBe(page)
  for (const url of ['/steward/theme.js', '/theme.js']) expect(await get(url), url).toBe('dark')
  await app.close()
})

test('a browser gets the compressed copy that it accepts, and revalidates it with that copy’s ETag', async () => {
  const files = await webOf({ 'index.html': 'the page', 'assets/app.js': 'the program' })
  const app = Fastify()
  installStaticWeb(app, { files, path: '', framedBy: () => Promise.resolve([]) })
  const get = (url: string, accepted: string, more: Record<string, string> = {}) =>
    app.inject({ method: 'GET', url, headers: { 'accept-encoding': accepted, ...more } })
  const pages = { '/': 'the page', '/c/home/guests': 'the page', '/assets/app.js': 'the program' }
  for (const [url, text] of Object.entries(pages)) {
    const [br, gzip, refused, plain] = await Promise.all(
      ['gzip, deflate, br', 'gzip, deflate', 'gzip;q=0', 'identity'].map((accepted) => get(url, accepted)),
    )
    expect(br?.headers['content-encoding'], url).toBe('br')
    expect(brotliDecompressSync(br?.rawPayload ?? '').toString()).toBe(text)
    expect(gzip?.headers['content-encoding'], url).toBe('gzip')
    expect(gunzipSync(gzip?.rawPayload ?? '').toString()).toBe(text)
    for (const reply of [refused, plain]) {
      expect(reply?.headers['content-encoding'], url).toBeUndefined()
      expect(reply?.body).toBe(text)
    }
    for (const reply of [br, gzip, plain]) expect(reply?.headers['vary'], url).toBe('accept-encoding')
    expect(new Set([br, gzip, plain].map((reply) => reply?.headers['content-type'])).size, url).toBe(1)
    const again = await get(url, 'br', { 'if-none-match': String(br?.headers.etag) })
    expect(again.statusCode, url).toBe(304)
    expect(again.rawPayload).toHaveLength(0)
  }
  for (const copy of ['/assets/app.js.br', '/assets/app.js.gz'])
    expect((await get(copy, '')).statusCode, copy).toBe(404)
  await app.close()
})
