import { expect, test } from 'vitest'
import { explainRestoreLog } from './failure.ts'

const explain = (log: readonly string[], isAltered = false) => explainRestoreLog(log, { isAltered })?.key

test.each([
  '/var/lib/vz/dump/vzdump-qemu-201.vma.zst : Read error (39) : premature end ',
  String.raw`/*stdin*\ : Decoding error (36) : Data corruption detected `,
  String.raw`zstd: /*stdin*\: unsupported format `,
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

test('an unknown error blames nothing', () => {
  expect(explain(['command failed: exit code 2'])).toBeUndefined()
})
