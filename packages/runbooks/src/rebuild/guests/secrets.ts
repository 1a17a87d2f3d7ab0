import type { TranslatableMessage } from '@steward/contracts'
import {
  guestConfigPath,
  missingSecretsOf,
  settingNamesOf,
  type ConfigValues,
  type MissingSecret,
} from '@steward/pve-format'
import { say } from '../../say.ts'
import { listNames } from '../../shared/list-names.ts'
import type { Context } from '../context.ts'
import type { Candidate } from './candidates.ts'

const namesOf = (secrets: readonly MissingSecret[]) => ({ names: listNames(secrets.map(({ name }) => name)) })

/** Without its password, a service may set up a new one or none, and cloud-init locks the account. */
export function whySecretsLack(secrets: readonly MissingSecret[], values: ConfigValues): TranslatableMessage | null {
  const present = settingNamesOf(Object.entries(values))
  const absent = secrets.filter(({ name, lines }) => present.filter((other) => other === name).length < lines)
  return absent.length > 0 ? say('rebuild.hold-secrets', namesOf(absent)) : null
}

/** `fromBackup`: the settings that the guest only gets if its newest backup has them. */
type SecretsPlan = { obstacle?: TranslatableMessage | null; note?: TranslatableMessage; fromBackup?: MissingSecret[] }

/** For a guest that runs on its own disks again, and whose saved file has settings that PVE had redacted. */
export function planSecrets({ saved, isMember }: Context, guest: Candidate): SecretsPlan {
  const secrets = missingSecretsOf(saved.files[guestConfigPath(guest)] ?? '')
  // A cluster has kept the true file. On a single node, an earlier run has written it.
  if (guest.own) return isMember ? {} : { obstacle: whySecretsLack(secrets, guest.own.values ?? {}) }
  if (secrets.length === 0) return {}
  if (guest.backups.length === 0) return { obstacle: say('rebuild.hold-secrets', namesOf(secrets)) }
  return { note: say('rebuild.note-secrets', namesOf(secrets)), fromBackup: secrets }
}
