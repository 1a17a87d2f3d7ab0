import { cleanup, fireEvent, render, screen } from '@testing-library/react'
import type { ReactNode } from 'react'
import { afterEach, expect, test, vi } from 'vitest'
import { ApiError } from '../api/index.ts'
import { loadStartupStrings, LocaleProvider } from '../messages/index.ts'
import { DialogForm } from './DialogForm.tsx'

const first = { locale: 'en', t: await loadStartupStrings('en') } as const
const wrapper = ({ children }: { children: ReactNode }) => <LocaleProvider first={first}>{children}</LocaleProvider>
const error = new ApiError('internal', 'GET /x')
afterEach(cleanup)

test('Enter submits unless the form is busy, off or dangerous; its error is shown, and Cancel closes it', () => {
  const [run, onClose] = [vi.fn(), vi.fn()]
  const dialog = (props: Partial<Parameters<typeof DialogForm>[0]>) => (
    <DialogForm title="Rename" action="Save" submit={{ run }} onClose={onClose} {...props}>
      <input aria-label="Name" />
    </DialogForm>
  )
  const { rerender } = render(dialog({}), { wrapper })
  const enter = () => fireEvent.submit(screen.getByLabelText('Name'))
  const buttons = () => screen.getAllByRole('button').map(({ textContent }) => textContent)
  enter()
  expect(run).toHaveBeenCalledTimes(1)
  expect(buttons()).toEqual(['Save', 'Cancel'])

  for (const props of [
    { submit: { run, busy: true } },
    { off: 'No name' },
    { action: null },
    { variant: 'danger' },
  ] as const) {
    rerender(dialog(props))
    enter()
  }
  expect(run).toHaveBeenCalledTimes(1)
  expect(buttons()).toEqual(['Cancel', 'Save'])
  fireEvent.click(screen.getByText('Save'))
  expect(run).toHaveBeenCalledTimes(2)

  expect(screen.queryByRole('alert')).toBeNull()
  rerender(dialog({ submit: { run, error } }))
  expect(screen.getByRole('alert').textContent).toContain(first.t('errors:internal'))
  fireEvent.click(screen.getByText('Cancel'))
  expect(onClose).toHaveBeenCalledTimes(1)
})
