import { openIdReturnPath, type OpenIdAnswer } from '@steward/contracts'
import type { FastifyInstance } from 'fastify'
import { z } from 'zod'
import { AppError } from '../../runtime/app-error.ts'

const Query = z.object({
  code: z.string().max(4096).optional(),
  state: z.string().max(1024).optional(),
  error: z.string().max(200).optional(),
  error_description: z.string().max(500).optional(),
})

/**
 * Handles the redirect from an OpenID provider. It comes from another site, so the browser omits Steward's cookies. The
 * provider's response is therefore handed to the sign-in page, which submits it.
 */
export function installOpenIdReturn(app: FastifyInstance, path: string) {
  app.get(openIdReturnPath, (request, reply) => {
    const { data } = Query.safeParse(request.query)
    if (!data) throw invalidAnswer()
    const { error_description: description, ...others } = data
    const answer: OpenIdAnswer = { ...others, description }
    const text = Buffer.from(JSON.stringify(answer)).toString('base64url')
    return reply.redirect(`${path}/sign-in?openid=${text}`)
  })
}

const Answer = z.object({
  code: z.string().optional(),
  state: z.string().optional(),
  error: z.string().optional(),
  description: z.string().optional(),
})

export function readOpenIdAnswer(text: string): OpenIdAnswer {
  try {
    return Answer.parse(JSON.parse(Buffer.from(text, 'base64url').toString()))
  } catch {
    throw invalidAnswer()
  }
}

const invalidAnswer = () =>
  new AppError('bad-input', 'This is not a valid response from an OpenID provider.', {
    reason: { key: 'openid-answer' },
  })
