import { join } from 'node:path';
import Type, { type Static } from 'typebox';
import { JsonFile } from '../../storage/files/json-file.ts';

const provenMember = Type.Object({
  sid: Type.Integer(),
  host: Type.String(),
  port: Type.Integer({ minimum: 1, maximum: 65_535 }),
  /** Source of the address: the connect string, a server line, or the addresses of a given name. */
  origin: Type.Union([Type.Literal('given'), Type.Literal('line'), Type.Literal('name')]),
});
export type ProvenMember = Static<typeof provenMember>;

const memberList = Type.Object({
  /** The text of the configuration, with voters, observers, groups and weights; null if the servers have none. */
  config: Type.Union([Type.String(), Type.Null()]),
  members: Type.Array(provenMember),
});
export type MemberList = Static<typeof memberList>;

const schema = Type.Object({ route: Type.String(), list: memberList });

/** The `members.json` of one ensemble. */
export class MembersFile extends JsonFile<typeof schema> {
  constructor(directory: string) {
    super(join(directory, 'members.json'), { version: 1, schema });
  }
}
