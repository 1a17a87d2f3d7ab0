import { expect, test } from 'vitest'
import { damagedRestoreLogs } from '../testing/restore-logs.ts'
import { explainRestoreLog } from './failure.ts'
import { blamesBackup } from './outcome.ts'

const explain = (log: readonly string[], isAltered = false) => explainRestoreLog(log, { isAltered }).key

test.each([
  '/var/lib/vz/dump/vzdump-qemu-201.vma.zst : Read error (39) : premature end ',
  String.raw`/*stdin*\ : Decoding error (36) : Data corruption detected `,
  String.raw`zstd: /*stdin*\: unsupported format `,
  'restore failed: reading file "/store/.chunks/1a2b/1a2b3c" failed: No such file or directory (os error 2)',
  'restore failed: reading file "/store/.chunks/1a2b/1a2b3c" failed: Permission denied (os error 13)',
  'restore failed: blob too small (0 bytes).',
  'restore failed: detected chunk with wrong length (10 != 20)',
  'unable to restore CT 999000001 - ERROR: archive contains no configuration file',
])('“%s” blames the backup', (line) => {
  expect(explain(['restoring', line])).toBe('restore-test.damaged')
})

test('a cause outside the backup wins over the errors that follow from it', () => {
  const log = ['tar: Unexpected EOF in archive', 'tar: ./usr/bin/perl: Cannot write: No space left on device']
  expect(explain(log)).toBe('restore-test.not-restored')
  expect(explain(['vma: restore failed - blk_pwrite to  failed (-28)'])).toBe('restore-test.not-restored')
})

test('a container that needs privileges is not called damaged', () => {
  const log = ['tar: ./var/spool/postfix/dev/random: Cannot mknod: Operation not permitted']
  expect(explain(log, true)).toBe('restore-test.needs-privileges')
})

test.each(Object.entries(damagedRestoreLogs))('the recorded log %s blames the backup', (_, log) => {
  expect(explain(log)).toBe('restore-test.damaged')
})

test.each([
  ['restore failed: missing key - manifest was created with key 1a:2b', 'restore-test.no-key'],
  ['restore failed: wrong key - unable to verify signature', 'restore-test.no-key'],
  ['command failed: exit code 2', 'restore-test.unexplained'],
])('“%s” fails the test', (line, key) => {
  expect(explain([line])).toBe(key)
  expect(blamesBackup({ key })).toBe(true)
})

test('a disk that cannot be formatted does not blame the backup', () => {
  const words = 'Warning: could not erase sector 2: No space left on device'
  const error = "TASK ERROR: unable to restore CT 999000002 - command 'mkfs.ext4 -O mmp disk.raw' failed: exit code 1"
  expect(explainRestoreLog([words, error], { isAltered: false })).toEqual({
    key: 'restore-test.not-restored',
    params: { words },
  })
  expect(explain([error])).toBe('restore-test.not-restored')
})

const clientFailed =
  "TASK ERROR: unable to restore CT 999000001 - command 'proxmox-backup-client restore' failed: exit code 255"
const extracting = 'Error: error extracting archive - error at entry "data.bin": failed to copy file contents:'

test.each([
  [['HTTP/2.0 connection failed', `${extracting} bytes remaining on stream`], 'restore-test.not-restored'],
  [['HTTP/2.0 connection failed', 'Error: unexpected eof while decoding pxar archive'], 'restore-test.not-restored'],
  [[`${extracting} SSL routines:ssl3_read_n:unexpected eof while reading`], 'restore-test.not-restored'],
  [[`${extracting} broken pipe`], 'restore-test.not-restored'],
  [['Error: while reading snapshot \'BackupDir { store: "main" }\''], 'restore-test.not-restored'],
  [[`${extracting} Failed to parse chunk 689d19 - Data blob has wrong CRC checksum.`], 'restore-test.damaged'],
  [[`${extracting} Data blob has wrong CRC checksum.`, 'HTTP/2.0 connection failed'], 'restore-test.damaged'],
])('from a Backup Server, %j is %s', (lines, key) => {
  expect(explain([...lines, clientFailed])).toBe(key)
})
