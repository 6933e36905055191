package org.gavel.protocol.messages;

import static org.assertj.core.api.Assertions.assertThat;

import org.gavel.protocol.wire.MalformedException;
import org.gavel.protocol.wire.Message;
import org.gavel.protocol.wire.MessageCodec;
import org.gavel.protocol.wire.SampleMessages;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class AuctionMessageTest {
    private final MessageCodec codec = new MessageCodec();

    @ParameterizedTest
    @EnumSource(AuctionMessageType.class)
    void shouldPassThroughTheCodecOfTheStack(AuctionMessageType type) throws MalformedException {
        SampleMessages samples = new SampleMessages(type.code());
        for (int i = 0; i < 50; i++) {
            Message message = samples.of(type);
            byte[] frame = codec.encode(7, message);
            Message read = codec.decode(frame, 0, frame.length).message();

            assertThat(read).usingRecursiveComparison().isEqualTo(message);
            assertThat(codec.encode(7, read)).isEqualTo(frame);
        }
    }

    @Test
    void shouldHaveATypeForEveryMessage() {
        assertThat(AuctionMessageType.values())
                .<Class<?>>extracting(AuctionMessageType::record)
                .containsExactlyInAnyOrder(AuctionMessage.class.getPermittedSubclasses());
    }
}
