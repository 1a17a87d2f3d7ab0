import { describe, expect, test } from 'vitest'
import { recordReading } from '../reading-store.ts'
import { roundContext } from '../testing/round-context.ts'
import { readNodeNetwork } from './filtered-settings.ts'

const bridges = (...names: string[]) => names.map((iface) => ({ iface, type: 'bridge' }))

describe.each([
  ['one of two bridges', bridges('vmbr0')],
  ['every bridge', bridges()],
])('if %s is no longer listed', (_, interfaces) => {
  function readWith(privileges: object) {
    const context = roundContext(async (name, { path }: { path: string }) => ({
      data: name === 'nodeNetwork' ? interfaces : { [path]: privileges },
    }))
    const value = { interfaces: bridges('vmbr0', 'vmbr1'), changes: null }
    recordReading(context.gathered.inputs.nodeNetwork, 'pve', { value, readAt: 1, call: '' })
    return readNodeNetwork('pve', context)
  }

  test('the reply is accepted from a token that may see bridges', async () => {
    expect(await readWith({ 'SDN.Audit': 0 })).toEqual({ interfaces, changes: null })
  })

  test('the reading fails for a token that may not', async () => {
    await expect(readWith({})).rejects.toMatchObject({ kind: 'forbidden' })
  })
})
