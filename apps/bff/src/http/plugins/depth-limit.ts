import type { FastifyInstance } from 'fastify'
import { AppError } from '../../runtime/app-error.ts'

/** Far deeper than any valid request, but far too shallow to overflow the stack of code that walks the input. */
const maxDepth = 64

const isNested = (value: unknown): value is object =>
  Array.isArray(value) ||
  (typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === Object.prototype)

export function installDepthLimit(app: FastifyInstance): void {
  app.addHook('preValidation', async ({ body }) => {
    let level = [body].filter(isNested)
    for (let depth = 1; level.length > 0; depth += 1) {
      if (depth > maxDepth)
        throw new AppError('bad-input', `The request is nested more than ${maxDepth} levels deep.`, {
          reason: { key: 'too-deep', params: { max: maxDepth } },
        })
      level = level.flatMap((value) => Object.values(value).filter(isNested))
    }
  })
}
