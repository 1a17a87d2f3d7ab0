import { expect, test } from 'vitest'
import { interpretGuestStatus } from './guest-status.ts'

const running = { status: 'running', qmpstatus: 'running' }

test('a QEMU whose fields are missing after PVE waited for them is frozen', () => {
  expect(interpretGuestStatus(running, 3050)).toEqual({ status: 'running', qmpstatus: 'running', qemuAnswers: false })
})

test('a QEMU whose fields are missing at once is starting, waking or being rolled back', () => {
  expect(interpretGuestStatus(running, 47).qemuAnswers).toBe(true)
})

test('a QEMU that reported more than the default has answered, and a stopped guest has no response', () => {
  expect(interpretGuestStatus({ ...running, 'running-qemu': '10.0.13' }, 4000).qemuAnswers).toBe(true)
  expect(interpretGuestStatus({ status: 'running', qmpstatus: 'paused' }, 4000).qemuAnswers).toBe(true)
  expect(interpretGuestStatus({ status: 'stopped' }, 4000)).toEqual({
    status: 'stopped',
    qmpstatus: null,
    qemuAnswers: true,
  })
})
