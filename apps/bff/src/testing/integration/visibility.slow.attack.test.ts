import { routes, type GuestRow, type StorageRow } from '@steward/contracts'
import { createApi, createTransport, signIn, type PveApi, type PveTransport } from '@steward/pve-client'
import { rules } from '@steward/diagnostics'
import { runbooks } from '@steward/runbooks'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { z } from 'zod'
import { cluster, openWorld, params, type RunWorld } from '../../changes/runs/testing/world.ts'
import { eventually, guestsOf, type TestBrowser } from '../steward.ts'
import { queryFor } from '../every-operation.ts'

let world: RunWorld
let transport: PveTransport
let pve: PveApi
let url = ''
beforeAll(async () => {
  world = await openWorld('neglected')
  const [node] = world.simulator.nodes
  if (!node) throw new Error('no node')
  transport = createTransport({ endpoints: [node] })
  const ticket = await signIn(transport, { username: 'root', realm: 'pam', password: 'steward-demo' })
  if (ticket.kind !== 'ticket') throw new Error(ticket.kind)
  pve = createApi(transport, ticket.auth)
  url = await world.steward.app.listen({ host: '127.0.0.1', port: 0 })
})
afterAll(async () => {
  await transport.close()
  await world.end()
})

const grant = (path: string, users: string, roles: string, more = {}) =>
  pve.callRaw({ method: 'PUT', path: '/access/acl', args: { path, users, roles, ...more } })

/** Reads a live stream; `said` is its content so far. */
async function listen(browser: TestBrowser) {
  const stream = await fetch(`${url}/api/clusters/${cluster}/live`, { headers: { cookie: browser.cookie() } })
  const reader = stream.body?.getReader()
  const heard = { said: '', ended: false, leave: () => reader?.cancel() }
  void (async () => {
    for (;;) {
      const chunk = await reader?.read()
      if (!chunk || chunk.done) break
      heard.said += Buffer.from(chunk.value).toString()
    }
    heard.ended = true
  })()
  return heard
}

describe('a user with few permissions', () => {
  /** Each guest has a finding that names another guest, a disk on a hidden storage, or both. */
  const own = [102, 114, 122, 125, 132]
  const vocabulary = JSON.stringify(rules)
  let mia: TestBrowser
  let secrets: string[]

  beforeAll(async () => {
    for (const vmid of own) await grant(`/vms/${vmid}`, 'mia@pve', 'PVEVMAdmin')
    const everything = await eventually(async () => {
      // Requests to PVE are limited per minute, and every configuration has to be read.
      world.steward.clock.jump(1)
      const { rows } = await world.root.call('listFindings', { params })
      return rows.some((row) => row.rule === 'mac-duplicate' && row.subject.id.startsWith('114')) ? rows : null
    }, 'a finding that names two guests')
    expect(JSON.stringify(everything)).toContain('113')
    mia = world.steward.browser()
    await mia.signIn(cluster, 'mia@pve')
    const mine = await guestsOf(mia, cluster)
    expect(mine.map(({ vmid }) => vmid)).toEqual(expect.arrayContaining(own))
    const ids = new Set(mine.map(({ id }) => id))
    const hidden = (await guestsOf(world.root, cluster)).filter(({ id }) => !ids.has(id))
    expect(hidden.length).toBeGreaterThan(10)
    // Names in the configurations of her own guests are visible to her in PVE too.
    const configs = await Promise.all(
      mine.map(({ node, kind, vmid }) => mia.get(`/api/clusters/${cluster}/pve/nodes/${node}/${kind}/${vmid}/config`)),
    )
    const published = configs.map(({ text }) => text).join()
    const storages = ((await world.root.call('listStorages', { params })).rows as StorageRow[]).map(
      (row) => row.storage,
    )
    secrets = [...hidden.flatMap(({ id, name }: GuestRow) => [id, name ?? id]), ...new Set(storages)].filter(
      // Some guests of this world have the name of a rule or a field.
      (word) => !published.includes(word) && !['template', 'pool'].includes(word) && !vocabulary.includes(word),
    )
    expect(secrets).toContain('113')
  })

  /** Times, sizes and numbers are not VMIDs. */
  const namedIn = (text: string) => {
    const words = text.replaceAll(/"(?!vmid|guest|other|first|id)\w+":-?[\d.]+/g, '')
    return secrets.filter((word) => new RegExp(`(?<![A-Za-z0-9.])${word}(?![A-Za-z0-9])`).test(words))
  }

  test('finds no hidden guest or storage in any reply', async () => {
    const reads = Object.entries(routes).filter(
      ([name, { method, path }]) => method === 'GET' && name !== 'live' && !path.includes(':run'),
    )
    expect(reads.length).toBeGreaterThan(15)
    for (const [name, { path }] of reads) {
      for (const vmid of path.includes(':vmid') ? [...own, 113] : [113]) {
        const { text } = await mia.get(
          `${path.replace(':cluster', cluster).replace(':vmid', String(vmid))}?${queryFor(name, { guide: 'ask-why-stuck', vmid, of: 'me' })}`,
        )
        expect(text).not.toContain('Unknown field')
        // A reply may repeat the requested number, which reveals nothing.
        const named = namedIn(text).filter((word) => word !== String(vmid) || !path.includes(':vmid'))
        expect(named, `${name}: ${text.slice(0, 300)}`).toEqual([])
      }
    }
  })

  test('finds none in plans, exports and refusals', async () => {
    const node = (await guestsOf(mia, cluster))[0]?.node ?? ''
    const others = (await mia.call('listNodes', { params })).rows
      .map(({ name }) => name)
      .filter((other) => other !== node)
    const inputs = (vmid: number): object[] =>
      ['start', 'shutdown', 'stop', 'reboot'].flatMap((action) =>
        [...others, node].map((target) => ({
          vmid,
          action,
          target,
          node,
          name: 'x1',
          storage: null,
          guest: vmid,
          rule: 'disk-cache-unsafe',
          changes: { memory: '1024' },
          disk: 'scsi0',
          size: 40,
        })),
      )
    let plans = 0
    for (const { id: runbook, input: schema } of runbooks) {
      // An unknown field could block the plan, which would then show no steps.
      const distinctKnown = (all: object[]) =>
        [
          ...new Set(
            all.map((input) => JSON.stringify(input, schema instanceof z.ZodObject ? Object.keys(schema.shape) : [])),
          ),
        ].map((text) => JSON.parse(text))
      // Requests are limited per address and per user, and a refused one would check nothing.
      const browser = world.steward.browser(mia.cookie())
      world.steward.clock.jump(1)
      for (const vmid of [...own, 113])
        for (const input of distinctKnown(inputs(vmid).slice(0, vmid === own[0] ? 8 : 1))) {
          const body = { runbook, input }
          const said = await browser.call('planRun', { params, body }).then(
            (plan) => {
              plans += 1
              return JSON.stringify(plan)
            },
            // The number of a request can look like a VMID.
            (error: unknown) => String(error).replace(/"requestId":"[^"]*"/, ''),
          )
          expect(said).not.toContain('Too many requests')
          expect(
            namedIn(said).filter((word) => word !== String(vmid)),
            `${runbook} ${vmid}: ${said}`,
          ).toEqual([])
        }
    }
    expect(plans).toBeGreaterThan(40)
  })

  test('finds none in the live stream', async () => {
    const heard = await listen(mia)
    await world.simulator.advance(60)
    await eventually(() => heard.said.includes('"read"'), 'news')
    expect(namedIn(heard.said)).toEqual([])
    await heard.leave()
  })
})

describe('what changes', () => {
  test('a new guest is shown only after PVE was asked who may see it', async () => {
    await grant('/vms/777', 'lena@pve', 'NoAccess')
    const lena = world.steward.browser()
    await lena.signIn(cluster, 'lena@pve')
    expect((await guestsOf(lena, cluster)).length).toBeGreaterThan(10)
    const [hers, roots] = [await listen(lena), await listen(world.root)]
    const node = (await guestsOf(world.root, cluster))[0]?.node ?? ''
    await pve.callRaw({ method: 'POST', path: `/nodes/${node}/qemu`, args: { vmid: 777, name: 'surprise-party' } })
    await eventually(() => {
      world.steward.clock.jump(2)
      return roots.said.includes('surprise-party')
    }, 'root to hear of the new guest')
    expect((await guestsOf(lena, cluster)).map(({ vmid }) => vmid)).not.toContain(777)
    await eventually(() => hers.ended || hers.said.split('"read"').length > 2, 'the next news')
    expect(hers.said).not.toMatch(/surprise-party|"777"/)
    await Promise.all([hers.leave(), roots.leave()])
  })

  test('a withdrawn permission ends within a minute, for an open page and for the next request', async () => {
    const auditor = world.steward.browser()
    await auditor.signIn(cluster, 'auditor@pve')
    expect((await guestsOf(auditor, cluster)).length).toBeGreaterThan(10)
    const heard = await listen(auditor)
    await grant('/vms', 'auditor@pve', 'NoAccess')
    world.steward.clock.jump(55)
    expect(await guestsOf(auditor, cluster)).toEqual([])
    await eventually(() => heard.ended, 'the stream to end')
    await grant('/vms', 'auditor@pve', 'NoAccess', { delete: 1 })
  })

  test('a single guest or storage that is closed to a user is hidden within a minute', async () => {
    const auditor = world.steward.browser()
    await auditor.signIn(cluster, 'auditor@pve')
    const later = async () => {
      world.steward.clock.jump(55)
      return (await guestsOf(auditor, cluster)).map(({ vmid }) => vmid)
    }
    expect(await later()).toContain(113)
    expect(await later()).toContain(113)
    // PVE's list of permissions leaves out a path without any permission, whether or not it has rules for others.
    for (const isKnown of [false, true]) {
      if (isKnown) await grant('/vms/113', 'lena@pve', 'PVEVMUser')
      if (isKnown) expect(await later()).toContain(113)
      await grant('/vms/113', 'auditor@pve', 'NoAccess')
      expect(await later()).not.toContain(113)
      await grant('/vms/113', 'auditor@pve', 'NoAccess', { delete: 1 })
      expect(await later()).toContain(113)
    }
    await grant('/vms/113', 'lena@pve', 'PVEVMUser', { delete: 1 })
    const storages = async () => (await auditor.call('listStorages', { params })).rows.map(({ storage }) => storage)
    const [first = ''] = await storages()
    await grant(`/storage/${first}`, 'auditor@pve', 'NoAccess')
    world.steward.clock.jump(55)
    expect(await storages()).not.toContain(first)
    await grant(`/storage/${first}`, 'auditor@pve', 'NoAccess', { delete: 1 })
  })

  test('no user’s list is requested from PVE while no permission changes', async () => {
    const auditor = world.steward.browser()
    await auditor.signIn(cluster, 'auditor@pve')
    const lookUp = async () =>
      (await world.simulator.ask<{ log: { path: string; auth: string }[] }>('/requests')).log.filter(
        ({ path, auth }) => path.endsWith('/cluster/resources') && auth.includes('auditor'),
      ).length
    const refresh = async () => {
      world.steward.clock.jump(55)
      await guestsOf(auditor, cluster)
    }
    await refresh()
    const before = await lookUp()
    expect(before).toBeGreaterThan(0)
    for (let minute = 0; minute < 3; minute += 1) await refresh()
    expect(await lookUp()).toBe(before)
  })

  test('the reading token checks the permissions of a user without a ticket', async () => {
    const lena = world.steward.browser()
    await lena.signIn(cluster, 'lena@pve')
    await world.restart()
    const known = world.steward.browser(lena.cookie())
    await eventually(async () => (await guestsOf(known, cluster)).length > 10, 'the known session')
    await grant('/vms', 'lena@pve', 'NoAccess')
    world.steward.clock.jump(55)
    await eventually(async () => (await guestsOf(known, cluster)).length === 0, 'the guests to be hidden')
  })

  test('many requests cause few requests to PVE', async () => {
    const lena = world.steward.browser()
    await lena.signIn(cluster, 'lena@pve')
    const lookUp = async () =>
      (await world.simulator.ask<{ log: { path: string }[] }>('/requests')).log.filter(({ path }) =>
        path.includes('/access/permissions'),
      ).length
    const before = await lookUp()
    for (let count = 0; count < 30; count += 1) await guestsOf(lena, cluster)
    expect((await lookUp()) - before).toBeLessThanOrEqual(1)
  })
})
