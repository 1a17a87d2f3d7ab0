import { expect, test } from 'vitest'
import { paramsOf, testReading, subjectsOf } from '../../testing/inputs.ts'
import { boardDeviceLocked } from './board-device-locked.ts'

test('reports a tablet whose key was copied', () => {
  expect(subjectsOf(boardDeviceLocked, { lockedDevices: testReading([]) })).toEqual([])
  const facts = { lockedDevices: testReading([{ id: 'a1', name: 'Kitchen' }]) }
  expect(subjectsOf(boardDeviceLocked, facts)).toEqual(['steward/boards/a1'])
  expect(paramsOf(boardDeviceLocked, facts)).toMatchObject({ device: 'Kitchen' })
})
