import { get } from 'node:http'
import type { Page } from '@playwright/test'

/** The most that each page may transfer, in KiB. */
export const pageSizeLimitsKib = { entry: 160, overview: 280, board: 140 }

/** The size of a response body on the wire. Without TLS, browsers accept gzip but not brotli. */
const transferred = (url: string) =>
  new Promise<number>((done, failed) => {
    get(url, { headers: { 'accept-encoding': 'gzip, deflate' } }, (response) => {
      if (response.statusCode !== 200) failed(new Error(`${url}: ${response.statusCode}`))
      let bytes = 0
      response.on('data', (chunk: Buffer) => (bytes += chunk.length)).on('end', () => done(bytes))
    }).on('error', failed)
  })

async function kibOf(origin: string, paths: Iterable<string>): Promise<number> {
  const sizes = await Promise.all([...paths].map((path) => transferred(`${origin}${path}`)))
  return sizes.reduce((sum, bytes) => sum + bytes, 0) / 1024
}

/** The size in KiB of the scripts and styles that are needed before the first paint. */
export async function entryKib(origin: string): Promise<number> {
  const html = await (await fetch(`${origin}/index.html`)).text()
  const paths = [...html.matchAll(/(?:src|href)="(\/[^"]+\.(?:js|css))"/g)].map((match) => match[1] ?? '')
  return kibOf(origin, paths)
}

/** The size in KiB of the `html` file and all static files that the page loads until `open` resolves. */
export async function pageKib(page: Page, html: string, open: () => Promise<unknown>): Promise<number> {
  const paths = new Set([html])
  page.on('request', (request) => {
    const { pathname } = new URL(request.url())
    if (/\.(js|css|svg|webmanifest|png)$/.test(pathname) && !pathname.endsWith('/sw.js')) paths.add(pathname)
  })
  await open()
  return kibOf(new URL(page.url()).origin, paths)
}
