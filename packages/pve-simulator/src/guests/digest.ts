import type { Storage } from '../world/storage.ts'
import { createHash } from 'node:crypto'
import type { ApiCall } from '../protocol/context.ts'
import { serverError } from '../protocol/errors.ts'
import type { Guest } from '../world/guest.ts'
import { renderGuestConfigFile } from './config-file.ts'

export const configDigestOf = (guest: Guest): string =>
  createHash('sha1').update(renderGuestConfigFile(guest)).digest('hex')

export const sha1OfJson = (value: unknown): string => createHash('sha1').update(JSON.stringify(value)).digest('hex')

/** Fails if the configuration has changed since the caller read it. */
export function requireMatchingDigest(call: ApiCall, guest: Guest): void {
  const given = call.text('digest')
  if (given === undefined || given === configDigestOf(guest)) return
  throw serverError(
    guest.type === 'qemu'
      ? 'checksum mismatch (file change by other user?)'
      : 'detected modified configuration - file changed by other user? Try again.',
  )
}

/** The same for a list, whose digest covers all entries (pve-common: src/PVE/SectionConfig.pm, assert_if_modified). */
export function requireListDigest(call: ApiCall, digest: string): void {
  if ((call.text('digest') ?? digest) !== digest)
    throw serverError('detected modified configuration - file changed by other user? Try again.')
}

export const storageDigestOf = (all: Iterable<Storage>): string =>
  sha1OfJson([...all].map(({ id, content, config, disabled, nodes }) => [id, content, config, disabled, nodes]))
