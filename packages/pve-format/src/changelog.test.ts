import { expect, test } from 'vitest'
import { changelogSince } from './changelog.ts'

const text = `openssl (3.5.4-2) trixie; urgency=medium

  * CVE-2026-31007 (out-of-bounds read)
    and PSA-2026-00012-1

 -- Support <a@example.org>  Tue, 15 Dec 2026 10:12:31 +0100

openssl (3.5.4-1) trixie; urgency=medium

  * new build

 -- Support <a@example.org>  Tue, 01 Dec 2026 10:12:31 +0100

openssl (3.5.1-1) trixie; urgency=medium

  * CVE-2024-0001
`

test('only what is newer than the installed version counts', () => {
  expect(changelogSince(text, '3.5.1-1')).toEqual({
    lines: ['* CVE-2026-31007 (out-of-bounds read)', 'and PSA-2026-00012-1', '* new build'],
    fixes: ['CVE-2026-31007', 'PSA-2026-00012-1'],
  })
  expect(changelogSince(text, '3.5.4-1')?.lines).toHaveLength(2)
})

test('only the newest entry counts for a package that is not installed yet', () => {
  expect(changelogSince(text, undefined)?.lines).toHaveLength(2)
  expect(changelogSince('E: Unable to locate package openssl\nRC: 100', undefined)).toBeNull()
})
