/** A complete protocol. Each part has one reader: the kernel, the parser, the page or the verifier. */
import type { ProtocolPresentation } from './protocol/presentation.ts';
import type { ProtocolRuntime } from './protocol/runtime.ts';
import type { ProtocolSyntax } from './protocol/syntax.ts';
import type { ProtocolVerification } from './protocol/verification.ts';

export interface ProtocolDefinition
  extends ProtocolRuntime,
    ProtocolSyntax,
    ProtocolPresentation,
    ProtocolVerification {}

/** Looks up a protocol by id and combines it with the scenario's code, if any. Returns undefined for an unknown id. */
export type Catalog = (id: string, code?: string) => ProtocolDefinition | undefined;
