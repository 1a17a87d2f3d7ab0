import { guestDocumentOf } from './state.ts'
import { expect, test } from 'vitest'
import { parseGuestDocument, writeGuestDocument } from './yaml-document.ts'

const config = {
  name: 'no',
  description: '# not a comment\n\n  key: "value" \\ \u2028 &a *b\n',
  tags: 'a;010',
  boot: 'order=scsi0;net0',
  memory: '2048',
  net0: 'virtio=BC:24:11:00:00:01,bridge=vmbr0,firewall=1',
  scsi0: 'nas:101/vm-101-disk-0.qcow2,discard=on,size=32G',
}
const text = writeGuestDocument([{ vmid: 101, state: guestDocumentOf('qemu', config, 'alder') }], ['First.', 'Second.'])
const wrongIn = (given: string) =>
  parseGuestDocument(given).wrong.map(({ line, column, says }) => `${line}:${column} ${says.key}`)

test('a written document is read back unchanged, whatever notes and names contain', () => {
  expect(text).toMatch(/^# First\.\n# Second\.\n\nguests:\n {2}101:\n {4}name: no\n/)
  expect(text).toContain('tags: [a, "010"]')
  const { guests, wrong } = parseGuestDocument(text)
  expect(wrong).toEqual([])
  expect(guests?.['101']).toMatchObject({
    name: 'no',
    description: config.description,
    tags: ['a', '010'],
    memory: 2048,
  })
})

test('errors are reported with line and column', () => {
  expect(wrongIn('guests:\n  101:\n    cores: many\n    colour: red\n')).toEqual([
    '3:5 rule.number',
    '4:5 wanted.unknown',
  ])
  expect(wrongIn('guests:\n  101:\n    networks:\n      net0: {bridge: "a b"}\n')).toEqual(['4:14 rule.wrong'])
  expect(wrongIn('guests:\n  101:\n    cores: 1\n    cores: 2\n')).toEqual(['4:5 wanted.twice'])
  expect(wrongIn('guests:\n\t101: {}\n')[0]).toMatch(/^2:/)
  const unclosed = wrongIn('guests:\n  101:\n    tags: [media\n    cores: 2\n    memory: 512\n')
  expect(unclosed).toEqual([...new Set(unclosed)])
  expect(wrongIn('')).toEqual(['1:1 wanted.no-guests'])
  expect(wrongIn('guests: {}')).toEqual(['1:1 wanted.no-guests'])
})

test('a missing path resolves to its nearest parent', () => {
  const { placeOf } = parseGuestDocument('guests:\n  101:\n    disks:\n      scsi0: {size: 1G}\n')
  expect(placeOf(['guests', '101', 'disks', 'scsi0', 'size'])).toMatchObject({ line: 4, column: 15 })
  expect(placeOf(['guests', '101', 'disks', 'scsi0', 'storage'])).toMatchObject({ line: 4 })
  expect(placeOf(['guests', '102'])).toMatchObject({ line: 1 })
})

test.each([
  ['guests:\n  101:\n    disks: { scsi0: null }', 3, 'wanted.needs-fields'],
  ['guests:\n  - 101', 1, 'wanted.needs-fields'],
  ['guests:\n  101:\n    boot: scsi0', 3, 'wanted.needs-list'],
  ['guests:\n  101: *web', 2, 'wanted.no-anchor'],
  ['guests:\n  101:\n    <<: web', 3, 'wanted.merge'],
  ['# nothing yet', 1, 'wanted.no-guests'],
  ['```yaml\nguests:\n  101: {}\n```', 1, 'wanted.fence'],
  ['guests:\n  101:\n    cores:\u00A02\n    name: a', 3, 'wanted.special-space'],
])('the error for %j names its cause', (text, line, key) => {
  expect(parseGuestDocument(text).wrong).toMatchObject([{ line, says: { key } }])
})

test.each([
  ['{}\n---\nguests: {}', { key: 'wanted.documents' }],
  ['{options: {onboot: 1}}', { key: 'wanted.not-option' }],
  ['{notes: a}', { params: { names: expect.stringContaining('description') } }],
])('the error for the guest %j says what to write instead', (guest, says) => {
  expect(parseGuestDocument(`guests:\n  101: ${guest}\n`).wrong).toMatchObject([{ says }])
})

test('fifty guests can share their fields through an anchor', () => {
  const others = Array.from({ length: 49 }, (_, at) => `  ${102 + at}: { name: web-${at}, <<: *web }`)
  const { guests, wrong } = parseGuestDocument(
    ['guests:', '  101: &web { name: web, memory: 2G }', ...others].join('\n'),
  )
  expect(wrong).toEqual([])
  expect(guests?.['150']).toEqual({ name: 'web-48', memory: 2048 })
})
