import { expect, test } from 'vitest'
import { findingsOf, quorum, testReading, subjectsOf } from '../../testing/inputs.ts'
import { qdeviceDisconnected } from './qdevice-disconnected.ts'

const withState = (state: string, host: string | null = '192.0.2.9:5403') => ({
  quorum: testReading(quorum({ qdevice: { state, host, votes: 1 } })),
})

test('accepts a cluster without a QDevice, and a connected one', () => {
  expect(subjectsOf(qdeviceDisconnected, { quorum: testReading(quorum()) })).toEqual([])
  expect(subjectsOf(qdeviceDisconnected, withState('Connected'))).toEqual([])
})

test('reports a QDevice whose server cannot be reached', () => {
  expect(findingsOf(qdeviceDisconnected, withState('Connect failed'))).toMatchObject([
    { params: { state: 'Connect failed', host: '192.0.2.9:5403' }, explains: [{ kind: 'cluster', id: 'votes' }] },
  ])
})

test('still reports when host and state are unknown', () => {
  expect(findingsOf(qdeviceDisconnected, withState('', null))[0]?.params).toEqual({ state: '', host: '–' })
})
