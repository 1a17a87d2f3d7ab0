import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { openDatabase } from '../../data/store/database.ts'
import { webPageStore } from '../../data/store/tables/web-pages.ts'
import { createConfirmedWebPages } from './confirmed-pages.ts'

test('a confirmation is stored for one guest of one cluster, and not for the next guest with its VMID', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'steward-web-pages-'))
  const database = await openDatabase(directory)
  onTestFinished(async () => {
    await database.destroy()
    rmSync(directory, { recursive: true })
  })
  const open = (cluster: string, since: number) => createConfirmedWebPages(cluster, webPageStore(database), () => since)
  await (await open('home', 0)).confirm('100', 'http://films.lan/', 'approved')
  await (await open('home', 0)).confirm('100', 'http://films.lan/', 'user')
  expect((await open('home', 0)).find('100')?.trust).toBe('approved')
  expect((await open('home', 0)).confirmed('100')).toBe('http://films.lan/')
  expect((await open('office', 0)).confirmed('100')).toBeNull()
  expect((await open('home', 500)).confirmed('100')).toBeNull()
  await (await open('home', 0)).confirm('100', null, 'user')
  expect((await open('home', 0)).confirmed('100')).toBeNull()
})
