import { isSecretValue, TypedSecret, type Json, type Secret } from '@steward/runbooks'
import { hasMaskedCloudInit } from '@steward/pve-format'
import type { SecretOwner, SecretStore } from '../../data/store/tables/secrets.ts'
import { AppError } from '../../runtime/app-error.ts'
import { isDamagedBackupKey } from '../../backups/backup-key.ts'
import { unixSeconds, type Clock } from '../../runtime/clock.ts'
import { hasLostSecret } from '../../data/store/sealed-json.ts'

/** Secrets for a run that was never started are kept as long as a run may wait for its first write. */
const unusedSec = 12 * 3600

/** Stores the secrets of a run's input separately. */
export type RunSecrets = {
  /** Returns the input as JSON, in which each typed secret is encrypted and replaced by a reference. */
  seal(owner: SecretOwner, input: unknown): Promise<Json>
  /** @throws AppError for a secret that no longer exists or belongs to another user */
  check(owner: SecretOwner, input: Json): Promise<void>
  open(input: Json): Promise<OpenSecrets>
  /** Removes secrets that are no longer needed: those of this run, which has ended, or all old ones. */
  sweep(of?: Json): Promise<void>
}

/** The secrets of one run while it is active in this process. */
export type OpenSecrets = {
  /** The plain text of a secret. @throws Error if it no longer exists */
  textOf: (secret: Secret) => string
  /** Removes secrets from the messages of other systems, which may repeat what they were sent. */
  hide: (text: string) => string
}

const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null

type Found = { path: readonly string[]; secret: Secret }
function secretsIn(input: unknown, path: readonly string[] = []): Found[] {
  if (!isObject(input)) return []
  if (isSecretValue(input)) return [{ path, secret: input }]
  return Object.entries(input).flatMap(([name, value]) => secretsIn(value, [...path, name]))
}
export const hasSecrets = (input: unknown): boolean => secretsIn(input).length > 0
const idsIn = (input: unknown): string[] => secretsIn(input).map(({ secret }) => secret.id)

type Deps = {
  clock: Clock
  store: SecretStore /** The inputs of unfinished runs and of schedules. */
  inputsInUse: () => Promise<Json[]>
}

export function createRunSecrets({ clock, store, inputsInUse }: Deps): RunSecrets {
  async function sealed(owner: SecretOwner, { path, secret }: Found): Promise<Secret> {
    if (!(secret instanceof TypedSecret)) return secret
    const id = await store.keep(owner, secret.text(), unixSeconds(clock))
    const { fingerprint } = secret
    const isUnusable = secret.isUnusable ?? (fingerprint !== undefined && isDamagedBackupKey(secret.text()))
    return {
      secret: path.join('.') || 'secret',
      id,
      ...(fingerprint && { fingerprint }),
      ...(isUnusable && { isUnusable }),
    }
  }
  return {
    async seal(owner, input) {
      const kept = new Map<unknown, Secret>()
      for (const found of secretsIn(input)) kept.set(found.secret, await sealed(owner, found))
      // The input is serialized, so that it is the same as after a restart.
      const text = JSON.stringify(input ?? null, (_, value: unknown) => kept.get(value) ?? value)
      return JSON.parse(text)
    },
    async check(owner, input) {
      if (hasMaskedCloudInit(input) || hasLostSecret(input))
        throw new AppError('bad-input', 'A text of this change is masked or no longer stored. Enter it again.', {
          reason: { key: 'secret-masked' },
        })
      const found = secretsIn(input)
      if (await store.has(owner, idsIn(input))) return
      const fields = Object.fromEntries(found.map(({ path }) => [path.join('.'), 'type it again']))
      throw new AppError('bad-input', 'A password that was entered for this change has expired. Enter it again.', {
        reason: { key: 'password-expired' },
        fields,
      })
    },
    async open(input) {
      const texts = await store.open(idsIn(input))
      const forms = [...texts.values()].flatMap((text) => [
        text,
        encodeURIComponent(text),
        JSON.stringify(text).slice(1, -1),
      ])
      const longestFirst = [...new Set(forms)].toSorted((a, b) => b.length - a.length)
      return {
        textOf({ secret, id }) {
          const text = texts.get(id)
          if (text === undefined) throw new Error(`${secret} is no longer stored`)
          return text
        },
        hide: (text) => longestFirst.reduce((shown, form) => shown.replaceAll(form, '••••'), text),
      }
    },
    async sweep(of) {
      const ids = of === undefined ? await store.olderThan(unixSeconds(clock) - unusedSec) : idsIn(of)
      if (ids.length === 0) return
      const needed = new Set((await inputsInUse()).flatMap(idsIn))
      await store.drop(ids.filter((id) => !needed.has(id)))
    },
  }
}
