import { afterEach, expect, test } from 'vitest'
import { openWorldOf, params, type RunWorld } from '../../changes/runs/testing/world.ts'
import { eventually, guestsOf } from '../../testing/steward.ts'

let world: RunWorld
afterEach(() => world.end())

const notes = '<b>100% 备注</b>\r\nsecond line'
const description = {
  nodes: [{ name: 'pve' }],
  guests: [
    {
      vmid: 100,
      node: 'pve',
      name: 'jellyfin',
      config: { agent: '1', description: notes },
      addresses: ['fe80::1', 'fd00::5', '192.168.1.5'],
    },
    { vmid: 101, node: 'pve', name: 'dns', type: 'lxc', addresses: ['192.168.1.6', 'fd00::6'] },
  ],
}

const guest = async (vmid: number) => (await guestsOf(world.root, params.cluster)).find((row) => row.vmid === vmid)
const addressesOf = async (vmid: number) => (await guest(vmid))?.addresses.map(({ text }) => text) ?? []
/** If the user signs in after the initial scan, the request with their ticket waits for room in the budget. */
const untilRead = () =>
  eventually(async () => (await addressesOf(100)).length > 0 && (await addressesOf(101)).length > 0, 'the addresses', {
    withinSec: 180,
  })
const untilPage = (webPage: string | null, proposedWebPage: string | null) =>
  eventually(async () => {
    const row = await guest(100)
    return row?.webPage === webPage && row.proposedWebPage === proposedWebPage
  }, `the web page ${webPage} and the proposal ${proposedWebPage}`)

test.each(['9.2', '8.4'])('on PVE %s, the list has the addresses of VMs and containers', async (pve) => {
  world = await openWorldOf(description, { pve })
  world.steward.scan()
  await untilRead()
  expect(await addressesOf(100)).toEqual(['192.168.1.5', 'fd00::5'])
  expect(await addressesOf(101)).toEqual(['192.168.1.6', 'fd00::6'])
  expect((await guest(100))?.address?.toldAt).toEqual(expect.any(Number))
})

test('addresses and the confirmed link outlast a restart, also of a guest that is off', async () => {
  world = await openWorldOf(description)
  world.steward.scan()
  await untilPage(null, 'http://192.168.1.5:8096/')
  await world.run('guest-web-page', { vmid: 100, url: 'http://films.lan' })
  await world.run('guest-power', { vmid: 100, action: 'shutdown' })
  await world.restart()
  await world.root.signIn(params.cluster)
  await untilPage('http://films.lan/', null)
  expect(await addressesOf(100)).toEqual(['192.168.1.5', 'fd00::5'])
})

test('a link that was changed in the notes is a proposal until it is confirmed again', async () => {
  world = await openWorldOf(description)
  world.steward.scan()
  const added = await world.run('guest-web-page', { vmid: 100, url: 'http://films.lan' })
  const written = `${notes}\n\nWeb page: <http://films.lan/>`
  expect(added.state).toBe('succeeded')
  await untilPage('http://films.lan/', null)
  await world.run('guest-notes', { vmid: 100, before: written, notes: written.replace('films', 'other') })
  await untilPage(null, 'http://other.lan/')
  await world.run('guest-web-page', { vmid: 100, url: 'http://other.lan/' })
  await untilPage('http://other.lan/', null)
  await expect(world.plan('guest-web-page', { vmid: 100, url: 'javascript:alert(1)' })).rejects.toThrow(/url/)
})

test('a confirmed link outlasts notes without it, as after a restore, until it is removed in Steward', async () => {
  world = await openWorldOf(description)
  world.steward.scan()
  await world.run('guest-web-page', { vmid: 100, url: 'http://films.lan' })
  await world.run('guest-notes', { vmid: 100, before: `${notes}\n\nWeb page: <http://films.lan/>`, notes })
  await world.restart()
  await world.root.signIn(params.cluster)
  await untilPage('http://films.lan/', null)
  expect(await world.run('guest-web-page', { vmid: 100, url: null })).toMatchObject({ state: 'succeeded' })
  await untilPage(null, 'http://192.168.1.5:8096/')
})
