import type { ReactNode } from 'react'
import { Dialog } from '../ui/index.ts'
import { Form, type FormProps } from './Form.tsx'

type Props = Omit<FormProps, 'onCancel' | 'width'> & {
  title: string
  lead?: ReactNode
  open?: boolean
  onClose: () => void
}

/** A `Form` in a dialog, which Cancel and Escape close. */
export const DialogForm = ({ title, lead, open = true, onClose, ...form }: Props) => (
  <Dialog open={open} onClose={onClose} title={title} lead={lead}>
    <Form {...form} onCancel={onClose} />
  </Dialog>
)
