import { expect, test } from 'vitest'
import { paramsOf, read, subjectsOf } from '../../testing/inputs.ts'
import { boardDeviceLocked } from './board-device-locked.ts'

test('reports a tablet whose key was copied', () => {
  expect(subjectsOf(boardDeviceLocked, { lockedDevices: read([]) })).toEqual([])
  const facts = { lockedDevices: read([{ id: 'a1', name: 'Kitchen' }]) }
  expect(subjectsOf(boardDeviceLocked, facts)).toEqual(['steward/boards/a1'])
  expect(paramsOf(boardDeviceLocked, facts)).toMatchObject({ device: 'Kitchen' })
})
