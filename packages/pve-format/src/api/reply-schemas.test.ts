import { expect, it } from 'vitest'
import * as z from 'zod'
import { describeMismatch, flag, tolerantList, optionalKey, numeric, text } from './reply-schemas.ts'
import { AgentFsinfo, GuestConfig } from './schemas/guest.ts'

it.each([
  [1, 1],
  ['0.00', 0],
  [' 7 ', 7],
  ['1e3', 1000],
])('numeric reads %j', (value, number) => {
  expect(numeric.parse(value)).toBe(number)
})

it.each(['', 'N/A', '0x10', null, true, {}])('numeric refuses %j', (value) => {
  expect(numeric.safeParse(value).success).toBe(false)
})

it('reads flags in every format of PVE and its proxies, and no others', () => {
  expect([0, 1, '0', '1', '', false, true].map((value) => flag.parse(value))).toEqual([0, 1, 0, 1, 0, 0, 1])
  for (const value of [2, 'yes', null]) expect(flag.safeParse(value).success).toBe(false)
})

it('treats null as absent', () => {
  const schema = z.object({ a: optionalKey(text) })
  expect(schema.parse({ a: null }).a).toBeUndefined()
  expect(schema.parse({})).toEqual({})
})

it('reads the configurations of a VM and of a container in the same way', () => {
  const config = { memory: 64, onboot: 1, net0: 'name=eth0', lxc: [['lxc.cap.drop', '']] }
  expect(GuestConfig.parse(config)).toEqual({
    memory: '64',
    onboot: '1',
    net0: 'name=eth0',
    lxc: [['lxc.cap.drop', '']],
  })
})

it('distinguishes the agent’s error from its answer, and names the wrong place in either', () => {
  const refused = { result: { error: { class: 'CommandNotFound', desc: 'disabled' } } }
  expect(AgentFsinfo.parse(refused).result).toEqual({ error: { class: 'CommandNotFound', desc: 'disabled' } })
  const wrong = { result: [{ name: 'sda1', 'total-bytes': 'lots' }] }
  const { error } = AgentFsinfo.safeParse(wrong)
  expect(error && describeMismatch(error, wrong)).toMatch(/^data\.result\[0\]\.total-bytes: .*, got "lots"$/)
})

const Rows = tolerantList(z.object({ iface: text, mtu: optionalKey(numeric) }))

it('reads the rest of a list with an odd value or an odd row', () => {
  const rows = [{ iface: 'vmbr0', mtu: 'jumbo' }, null, { mtu: 1500 }, { iface: 'vmbr1', mtu: '9000' }]
  expect(Rows.parse(rows)).toEqual([{ iface: 'vmbr0' }, { iface: 'vmbr1', mtu: 9000 }])
})

it('does not mistake a list of something else for an empty or short one', () => {
  const other = [{ name: 'vmbr0' }]
  const { error } = Rows.safeParse(other)
  expect(error && describeMismatch(error, other)).toMatch(/^data\[0\]\.iface: /)
  expect(Rows.safeParse([{ iface: 'vmbr0' }, ...Array.from({ length: 500 }, () => 7)]).success).toBe(false)
})
