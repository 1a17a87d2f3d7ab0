import { expect, test, vi } from 'vitest'
import { cookies } from './cookies.ts'

test.each(['setSession', 'setBoard', 'setOpenId', 'setSetup'] as const)(
  '%s hides its cookie from scripts, other sites and plain HTTP',
  (method) => {
    const setCookie = vi.fn()
    cookies(true)[method]({ setCookie } as never, 'value', 60)
    expect(setCookie).toHaveBeenCalledWith(
      expect.stringMatching(/^__Host-/),
      'value',
      expect.objectContaining({ httpOnly: true, sameSite: 'strict', secure: true }),
    )
  },
)
