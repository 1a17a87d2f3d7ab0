import { expect, expectTypeOf, test } from 'vitest'
import { pveAct, pveshAct } from './acts.ts'
import { output } from './text.ts'

const guest = { node: 'alder', kind: 'qemu', vmid: 101 } as const
const shutdown = 'POST /nodes/{node}/{kind}/{vmid}/status/shutdown'

test('values in a path are encoded, and references are kept', () => {
  const vmid = output('create', 'vmid')
  expect(pveAct('DELETE /cluster/ha/resources/{sid}', { path: { sid: 'vm:1/x' } })).toMatchObject({
    method: 'DELETE',
    path: '/cluster/ha/resources/vm%3A1%2Fx',
  })
  expect(pveAct(shutdown, { path: { ...guest, vmid } }).path).toEqual(['/nodes/alder/qemu/', vmid, '/status/shutdown'])
})

const mistakes = (isForced: boolean) => [
  // @ts-expect-error the path is misspelt
  pveAct('POST /nodes/{node}/{kind}/{vmid}/status/shutdwn', { path: guest }),
  // @ts-expect-error the path has no such method
  pveAct('PUT /nodes/{node}/{kind}/{vmid}/status/shutdown', { path: guest }),
  // @ts-expect-error the VMID is missing
  pveAct(shutdown, { path: { node: 'alder', kind: 'qemu' } }),
  // @ts-expect-error all values of the path are missing
  pveAct(shutdown, {}),
  // @ts-expect-error the parameter is misspelt
  pveAct(shutdown, { path: guest, parameters: { timeout: 1, forcestop: true } }),
  // @ts-expect-error the same in a spread
  pveAct(shutdown, { path: guest, parameters: { timeout: 1, ...(isForced && { forcestop: true }) } }),
  // @ts-expect-error the same for pvesh
  pveshAct(shutdown, { path: guest, node: null, parameters: { timout: '1' } }),
  // @ts-expect-error there is no such command
  pveAct('POST /nodes/{node}/status', { path: guest, parameters: { command: 'restart' } }),
]

test('a misspelt method, path, parameter or choice does not compile', () => {
  expectTypeOf(mistakes).toBeFunction()
})
