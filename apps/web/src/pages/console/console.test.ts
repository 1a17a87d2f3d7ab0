import { expect, test } from 'vitest'
import { cursorSequence, shortcutOf, withControl } from './keys.ts'
import { disconnectReasonOf, inputFrames } from './termproxy.ts'
import { consoleViewsOfVm } from './views.ts'

test('a VM opens as text only if its display is a serial port with a socket', () => {
  expect(consoleViewsOfVm({})).toEqual(['screen'])
  expect(consoleViewsOfVm({ serial0: 'socket', serial1: '/dev/ttyS0' })).toEqual(['screen', 'serial0'])
  expect(consoleViewsOfVm({ vga: 'serial0' })).toEqual(['screen'])
  const both = { serial0: 'socket', serial1: 'socket' }
  for (const vga of ['serial1', 'memory=16,type=serial1'])
    expect(consoleViewsOfVm({ ...both, vga })).toEqual(['serial1', 'serial0', 'screen'])
})

test('a long paste is one message in several frames, with its length in bytes', () => {
  const text = '好'.repeat(20_000)
  const frames = inputFrames(new TextEncoder().encode(text))
  const decoder = new TextDecoder()
  expect(frames).toHaveLength(4)
  expect(frames.map((frame) => decoder.decode(frame, { stream: true })).join('')).toBe(`0:60000:${text}`)
})

test('a closed connection is explained by how far it got', () => {
  expect(disconnectReasonOf(1006, 'nothing')).toBe('unreachable')
  expect(disconnectReasonOf(1011, 'server')).toBe('refused')
  expect(disconnectReasonOf(1013, 'server')).toBe('limit')
  expect(disconnectReasonOf(1006, 'terminal')).toBe('lost')
  expect(disconnectReasonOf(1000, 'terminal')).toBeNull()
})

test('Ctrl+C copies only while text is selected', () => {
  const key = { key: 'c', ctrlKey: true, shiftKey: false, altKey: false }
  expect(shortcutOf(key, { hasSelection: true, isMac: false })).toBe('copy')
  expect(shortcutOf(key, { hasSelection: false, isMac: false })).toBeNull()
  expect(shortcutOf(key, { hasSelection: true, isMac: true })).toBeNull()
})

test('the keys for phones send what a keyboard sends', () => {
  expect(['c', 'D', '[', '好', 'word'].map(withControl)).toEqual(['\u0003', '\u0004', '\u001b', '好', 'word'])
  expect([cursorSequence('up', false), cursorSequence('up', true)]).toEqual(['\u001b[A', '\u001bOA'])
})
