import type { GuestRow, NodeRow, StorageRow } from '@steward/contracts'
import { type ConfigValues, availableSpaceOf, isDataDisk, parseDisks, parseNetworks } from '@steward/pve-format'
import type { FormContext, Choice, FormField } from '@steward/runbooks/forms'
import { isStorageActive, hasStorageFailed } from '@steward/verdicts'
import { formatSize } from '../../format/index.ts'
import type { T } from '../../messages/index.ts'
import { translateRunMessage } from '../../runs/index.ts'
import { sanitizeInlineName } from '../../ui/index.ts'

export type Option = { value: string; label: string; off?: boolean }

/** A field that accepts only some of the available rows. */
type Picky<Row> = { fits?: (row: Row, about: FormContext) => boolean }

export const choiceOptions = (choices: readonly Choice[], t: T): Option[] =>
  choices.map(({ value, label }) => ({ value, label: translateRunMessage(t, { key: label, params: { value } }) }))

export const guestOptions = ({ fits }: Picky<GuestRow>, about: FormContext): Option[] =>
  about.guests.filter((row) => fits?.(row, about) ?? true).map(ofGuest)

export const nodeOptions = ({ fits }: Picky<NodeRow>, about: FormContext, t: T): Option[] =>
  about.nodes.filter((row) => fits?.(row, about) ?? true).map((row) => ofNode(row, t))

/** A shared storage has a row for each node, and is offered once. */
export const storageOptions = ({ fits }: Picky<StorageRow>, about: FormContext, t: T): Option[] => {
  const fitting = about.storages.filter((row) => fits?.(row, about) ?? true)
  return [...Map.groupBy(fitting, ({ storage }) => storage).values()]
    .flatMap((rows) => rows.findLast(isStorageActive) ?? rows.slice(-1))
    .toSorted((a, b) => a.storage.localeCompare(b.storage, 'en', { numeric: true }))
    .map((row) => ofStorage(row, t))
}

/** A guest may have a value that the field does not offer. It stays selected until the user chooses another. */
export function withCurrentValueOption(options: Option[], { current }: FormField, { config }: FormContext): Option[] {
  const value = String((config && current?.(config)) ?? '')
  const isListed = value === '' || options.some((option) => option.value === value)
  return isListed ? options : [{ value, label: sanitizeInlineName(value, 60) }, ...options]
}

export const nicOptions = (config: ConfigValues): Option[] =>
  parseNetworks(config).map(({ key, bridge, mac }) => ({
    value: key,
    label: [key, sanitizeInlineName(bridge ?? '', 40), mac ?? ''].filter((phrase) => phrase !== '').join(' · '),
  }))

export const diskOptions = (config: ConfigValues): Option[] =>
  parseDisks(config)
    .filter((disk) => isDataDisk(disk) && disk.size !== null)
    .map(({ key, size, storage }) => ({
      value: key,
      label: [key, formatSize(size ?? 0), sanitizeInlineName(storage ?? '', 40)].join(' · '),
    }))

const ofGuest = ({ id, name }: GuestRow): Option => ({
  value: id,
  label: name === null ? id : `${sanitizeInlineName(name, 63)} (${id})`,
})

function ofNode({ name, state, memory, memoryMax }: NodeRow, t: T): Option {
  const away = state === 'offline' || state === 'cut-off'
  const room =
    memory === null || memoryMax === null
      ? t('run:targetUnknown')
      : t('run:targetFree', { free: formatSize(memoryMax - memory) })
  return { value: name, label: `${sanitizeInlineName(name)} · ${away ? t('run:targetAway') : room}`, off: away }
}

function ofStorage(row: StorageRow, t: T): Option {
  const { storage } = row
  const free = isStorageActive(row) ? availableSpaceOf(row) : null
  if (hasStorageFailed(row)) return { value: storage, label: `${sanitizeInlineName(storage)} · ${t('run:targetAway')}` }
  const room = free === null ? t('run:storageUnknown') : t('run:storageFree', { free: formatSize(free) })
  return { value: storage, label: `${sanitizeInlineName(storage)} · ${room}` }
}
