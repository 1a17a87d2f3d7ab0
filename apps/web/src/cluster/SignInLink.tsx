import { Link, useLocation } from '@tanstack/react-router'
import type { ReactNode } from 'react'
import { openSignInDialog } from '../api/index.ts'
import { useT } from '../messages/index.ts'
import { paths } from '../routes/index.ts'

/** Returns to this page after the sign-in. */
export function SignInLink({ className = 'link', children }: { className?: string; children?: ReactNode }) {
  const t = useT()
  const from = useLocation({ select: ({ href }) => href })
  if (from.startsWith('/sign-in')) return null
  return (
    <Link {...paths.signIn({ from })} onClick={openSignInDialog} className={className}>
      {children ?? t('shell:signIn')}
    </Link>
  )
}
