import type { Runbook } from '../../define-runbook.ts'
import type { FormContext } from '../../form/field-types.ts'
import { Vmid } from '../../form/fields.ts'
import { fieldsOf, formOf, needsConfig } from '../../form/form.ts'
import { isOpen, presetsOf } from '../../form/presets.ts'
import { readGuestConfig } from './config.ts'
import type { PveReader } from '../../pve-reader.ts'

type Input = Readonly<Record<string, unknown>>

/** `presetsOf` for a client's request, so that an omitted field means the same for a script as in the form. */
export async function readPresets(
  book: Runbook,
  input: Input,
  cluster: Pick<FormContext, 'guests' | 'nodes' | 'storages'>,
  pve: PveReader,
): Promise<Input> {
  const form = formOf(book)
  const fields = form ? fieldsOf(form) : []
  if (!form || !fields.some((field) => isOpen(field, input))) return {}
  const isOfGuest = fields.some(({ name, kind }) => name === 'vmid' && kind === 'guest')
  const vmid = isOfGuest ? Vmid.safeParse(input['vmid']).data : undefined
  const found = vmid !== undefined && needsConfig(form) ? await readGuestConfig(vmid, pve) : null
  const config = found?.guest ? found.next : null
  // Such a form edits something other than a guest, whose omitted settings stay, or its guest does not exist.
  if (needsConfig(form) && config === null) return {}
  const guest = cluster.guests.find((row) => row.vmid === vmid) ?? null
  return presetsOf(form, input, { ...cluster, guest, config, inside: null }, pve.now() * 1000)
}
