import type { GuestRow } from '@steward/contracts'
import { vmInputs } from './guests.ts'

export const cloudInitDrive = { ide2: 'local-lvm:vm-100-cloudinit,media=cdrom,size=4M' }
const card = (index: number) => ({ [`net${index}`]: `virtio=BC:24:11:00:00:0${index},bridge=vmbr0` })

/** A VM with a cloud-init drive and one network card, with overrides. */
export const cloudInitVmInputs = (values: Readonly<Record<string, string>>, more: Partial<GuestRow> = {}) =>
  vmInputs({ ostype: 'l26', ...cloudInitDrive, ...card(0), ...values }, more)
export const twoCards = { ...card(0), ...card(1) }
